// An application with HashiCorp's client for Consul. It watches a service, and takes part in an
// election with a session that has no TTL, and so ends only with its host.
//
// Arguments: the address of the agent, the name of the host, and the service. It prints
// "sees ID…" and "leader HOST" with each answer.
package main

import (
	"fmt"
	"log"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/consul/api"
)

const leaderKey = "election/leader"

func main() {
	address, host, service := os.Args[1], os.Args[2], os.Args[3]
	client, err := api.NewClient(&api.Config{Address: address})
	if err != nil {
		log.Fatal(err)
	}
	go watch(client, service)
	campaign(client, host)
}

func watch(client *api.Client, service string) {
	options := &api.QueryOptions{}
	repeat(func() error {
		entries, meta, err := client.Health().Service(service, "", true, options)
		if err != nil {
			return err
		}
		options.WaitIndex = meta.LastIndex
		var ids []string
		for _, entry := range entries {
			ids = append(ids, entry.Service.ID)
		}
		slices.Sort(ids)
		fmt.Println("sees", strings.Join(ids, " "))
		return nil
	})
}

func campaign(client *api.Client, host string) {
	session := ""
	// Nothing announces the end of a lock delay, so the queries wait only briefly.
	options := &api.QueryOptions{WaitTime: 2 * time.Second}
	repeat(func() (err error) {
		if session == "" {
			session, _, err = client.Session().Create(&api.SessionEntry{Name: host}, nil)
			return err
		}
		pair, meta, err := client.KV().Get(leaderKey, options)
		if err != nil {
			return err
		}
		options.WaitIndex = meta.LastIndex
		if pair != nil && pair.Session != "" {
			fmt.Println("leader", string(pair.Value))
			return nil
		}
		fmt.Println("leader none")
		claim := &api.KVPair{Key: leaderKey, Value: []byte(host), Session: session}
		_, _, err = client.KV().Acquire(claim, nil)
		return err
	})
}

// repeat calls the function for ever, with a pause after each error.
func repeat(call func() error) {
	for {
		if err := call(); err != nil {
			log.Print(err)
			time.Sleep(time.Second)
		}
	}
}
