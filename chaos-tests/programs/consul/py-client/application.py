"""An application with py-consul. It watches a service, and polls the state of the hosts.

Arguments: the port of the agent, and the service. It prints "sees ID…" and "alive HOST…" with
each answer.
"""

import sys
import time

from consul import Consul, ConsulException

ALIVE = 1


def main() -> None:
    port, service = sys.argv[1:]
    client = Consul(host="127.0.0.1", port=int(port))
    index = None
    while True:
        try:
            index, entries = client.health.service(service, index=index, wait="2s", passing=True)
            print("sees", *sorted(entry["Service"]["ID"] for entry in entries), flush=True)
            hosts = [one for one in client.agent.members() if one["Tags"]["role"] == "node"]
            alive = sorted(host["Name"] for host in hosts if host["Status"] == ALIVE)
            print("alive", *alive, flush=True)
        except (ConsulException, OSError) as error:
            print("failed", error, flush=True)
            time.sleep(1)


if __name__ == "__main__":
    main()
