openapi: 3.1.0
info:
  title: Rollcall
  version: v1
  summary: A strongly consistent service registry, over HTTP.
  description: >-
    Messages are those of rollcall.v1 in the JSON of Protocol Buffers: names in lowerCamelCase, 64-bit numbers as text,
    bytes in base64. Every node answers every request. A parameter that is not listed is refused. docs/http.md says more.
  license: { name: Apache-2.0, identifier: Apache-2.0 }
servers:
  - url: /
# docs/access.md says when a request needs a token.
security:
  - {}
  - token: []
  - password: []
paths:
  /openapi.yaml:
    get:
      operationId: describe
      summary: Returns this OpenAPI description.
      responses:
        '200': { description: The file., content: { application/yaml: {} } }
        4XX: { $ref: '#/components/responses/Error' }
  /v1/namespaces:
    get:
      operationId: listNamespaces
      summary: Lists the namespaces that have services and in which the caller may read.
      parameters:
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/min_revision'
        - $ref: '#/components/parameters/max_lag_millis'
      responses:
        '200':
          description: The namespaces.
          content: { application/json: { schema: { $ref: '#/components/schemas/ListNamespacesResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/services:
    get:
      operationId: listServices
      summary: Lists the services of a namespace that have instances or a spec.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - { name: prefix, in: query, description: Only services whose names begin with this prefix., schema: { type: string } }
        - { name: filter, in: query, description: Only services that match this filter (docs/filter.md)., schema: { type: string } }
        - $ref: '#/components/parameters/page_size'
        - $ref: '#/components/parameters/page_token'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/min_revision'
        - $ref: '#/components/parameters/max_lag_millis'
      responses:
        '200':
          description: One page of the list.
          content: { application/json: { schema: { $ref: '#/components/schemas/ListServicesResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/services/{service}/instances:
    parameters:
      - $ref: '#/components/parameters/service'
    get:
      operationId: resolve
      summary: Looks up the instances of a service. A long list has several pages.
      description: For an unknown service, the list is empty.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/filter'
        - { name: subset, in: query, description: Only the instances of this subset of the service's spec., schema: { type: string } }
        - { name: healthy_only, in: query, description: Only instances that are to receive traffic., allowEmptyValue: true, schema: { type: boolean } }
        - { name: endpoint, in: query, description: Only instances that have an endpoint of this name., schema: { type: string } }
        - { name: region, in: query, description: The region of the caller. The nearest instances come first., schema: { type: string } }
        - { name: zone, in: query, description: The zone of the caller., schema: { type: string } }
        - { name: sub_zone, in: query, description: The part of the zone in which the caller is., schema: { type: string } }
        - { name: limit, in: query, description: The most instances to return in all pages together; 0 means all., schema: { type: integer, minimum: 0 } }
        - $ref: '#/components/parameters/page_size'
        - $ref: '#/components/parameters/page_token'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/min_revision'
        - $ref: '#/components/parameters/max_lag_millis'
      responses:
        '200':
          description: The instances at one revision.
          content: { application/json: { schema: { $ref: '#/components/schemas/ResolveResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/services/{service}/instances/{instance_id}:
    parameters:
      - $ref: '#/components/parameters/service'
      - $ref: '#/components/parameters/instance_id'
    get:
      operationId: getInstance
      summary: Returns one instance.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/min_revision'
        - $ref: '#/components/parameters/max_lag_millis'
      responses:
        '200':
          description: The instance.
          content: { application/json: { schema: { $ref: '#/components/schemas/GetInstanceResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
    put:
      operationId: registerInstance
      summary: Registers one instance.
      description: >-
        If the instance has no incarnation, the node chooses one that is higher than all its earlier ones. To be able to repeat a request
        safely, set the incarnation yourself. Renew the lease in the response before its time to live ends.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - { name: ttl_millis, in: query, description: 'Time to live of a new lease in milliseconds, from 1000 to 86400000. The default is that of the service''s spec, or 30000.', schema: { $ref: '#/components/schemas/Int64' } }
        - { name: lease_id, in: query, description: 'An existing lease, to be used instead of a new one.', schema: { $ref: '#/components/schemas/Int64' } }
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/Instance' } } }
      responses:
        '200':
          description: The instance is registered, and a quorum has stored it.
          content: { application/json: { schema: { $ref: '#/components/schemas/RegisterResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
    patch:
      operationId: updateInstance
      summary: Changes fields of a registered instance.
      parameters:
        - $ref: '#/components/parameters/namespace'
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/UpdateRequest' } } }
      responses:
        '200':
          description: The change is durable.
          content: { application/json: { schema: { $ref: '#/components/schemas/UpdateResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
    delete:
      operationId: deregisterInstance
      summary: Deregisters an instance.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - { name: incarnation, in: query, description: The incarnation to remove; 0 or none means the current one., schema: { $ref: '#/components/schemas/Int64' } }
      responses:
        '200':
          description: The instance is removed, and a quorum has stored this.
          content: { application/json: { schema: { $ref: '#/components/schemas/DeregisterResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/services/{service}/instances/{instance_id}/explain:
    parameters:
      - $ref: '#/components/parameters/service'
      - $ref: '#/components/parameters/instance_id'
    get:
      operationId: explain
      summary: Explains why an instance does or does not receive traffic.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - { name: filter, in: query, description: Assumes callers that look up instances with this filter., schema: { type: string } }
        - { name: subset, in: query, description: Assumes callers that look up this subset of the service's spec., schema: { type: string } }
        - { name: endpoint, in: query, description: Assumes callers that need an endpoint with this name., schema: { type: string } }
        - { name: region, in: query, description: Assumes callers in this region., schema: { type: string } }
        - { name: zone, in: query, description: The zone of the caller., schema: { type: string } }
        - { name: sub_zone, in: query, description: The part of the zone in which the caller is., schema: { type: string } }
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/min_revision'
        - $ref: '#/components/parameters/max_lag_millis'
      responses:
        '200':
          description: The findings, and a verdict in one sentence.
          content: { application/json: { schema: { $ref: '#/components/schemas/ExplainResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/services/{service}/instances/{instance_id}/lifecycle:
    parameters:
      - $ref: '#/components/parameters/service'
      - $ref: '#/components/parameters/instance_id'
    put:
      operationId: setLifecycle
      summary: Drains an instance, or makes it active again.
      parameters:
        - $ref: '#/components/parameters/namespace'
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/SetLifecycleRequest' } } }
      responses:
        '200':
          description: The instance after the change.
          content: { application/json: { schema: { $ref: '#/components/schemas/SetLifecycleResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/services/{service}/instances/{instance_id}/override:
    parameters:
      - $ref: '#/components/parameters/service'
      - $ref: '#/components/parameters/instance_id'
    put:
      operationId: setOverride
      summary: Overrides the status that an instance reports.
      parameters:
        - $ref: '#/components/parameters/namespace'
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/SetOverrideRequest' } } }
      responses:
        '200':
          description: The override is durable.
          content: { application/json: { schema: { $ref: '#/components/schemas/SetOverrideResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
    delete:
      operationId: clearOverride
      summary: Removes an override.
      parameters:
        - $ref: '#/components/parameters/namespace'
      responses:
        '200':
          description: There is no override any more.
          content: { application/json: { schema: { $ref: '#/components/schemas/ClearOverrideResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/overrides:
    get:
      operationId: listOverrides
      summary: Lists the overrides of a namespace.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/page_size'
        - $ref: '#/components/parameters/page_token'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/min_revision'
        - $ref: '#/components/parameters/max_lag_millis'
      responses:
        '200':
          description: One page of the list.
          content: { application/json: { schema: { $ref: '#/components/schemas/ListOverridesResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/services/{service}/spec:
    parameters:
      - $ref: '#/components/parameters/service'
    get:
      operationId: getSpec
      summary: Returns the spec of a service.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/min_revision'
        - $ref: '#/components/parameters/max_lag_millis'
      responses:
        '200':
          description: The spec.
          content: { application/json: { schema: { $ref: '#/components/schemas/GetServiceSpecResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
    put:
      operationId: putSpec
      summary: Stores the whole spec of a service.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - { name: expected_revision, in: query, description: 'The modRevision that the caller has read, or 0 for no spec. If the current one differs, the request is refused.', schema: { $ref: '#/components/schemas/Int64' } }
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/ServiceSpec' } } }
      responses:
        '200':
          description: The spec is durable.
          content: { application/json: { schema: { $ref: '#/components/schemas/PutServiceSpecResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
    delete:
      operationId: deleteSpec
      summary: Deletes the spec of a service.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - { name: expected_revision, in: query, description: 'The modRevision that the caller has read, or 0 for no spec. If the current one differs, the request is refused.', schema: { $ref: '#/components/schemas/Int64' } }
      responses:
        '200':
          description: There is no spec any more.
          content: { application/json: { schema: { $ref: '#/components/schemas/DeleteServiceSpecResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/guard:
    get:
      operationId: guard
      summary: Returns the state of a namespace's mass-expiry guard.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/min_revision'
        - $ref: '#/components/parameters/max_lag_millis'
      responses:
        '200':
          description: The state of the guard.
          content: { application/json: { schema: { $ref: '#/components/schemas/GuardStatusResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/guard/release:
    post:
      operationId: releaseGuard
      summary: Releases the guard, so that the leases that it keeps may expire.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/ReleaseGuardRequest' } } }
      responses:
        '200':
          description: The guard is not engaged.
          content: { application/json: { schema: { $ref: '#/components/schemas/ReleaseGuardResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/hosts:
    get:
      operationId: listHosts
      summary: Lists hosts in order of name, from the state of this node.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - { name: silent_only, in: query, description: Whether to list only hosts whose lease has expired., schema: { type: boolean } }
        - { name: after, in: query, description: The last name of the previous page., schema: { type: string } }
      responses:
        '200':
          description: A page of hosts.
          content: { application/json: { schema: { $ref: '#/components/schemas/ListHostsResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/hosts/{host}:
    parameters:
      - { name: host, in: path, required: true, description: The name of the host., schema: { type: string } }
    delete:
      operationId: removeHost
      summary: Removes a host with its leases and instances.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - { name: silent_since_millis, in: query, description: Removes the host only if it has been silent since this time or longer., schema: { $ref: '#/components/schemas/Int64' } }
      responses:
        '200':
          description: Whether the host was removed.
          content: { application/json: { schema: { $ref: '#/components/schemas/RemoveHostResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/access/check:
    get:
      operationId: checkAccess
      summary: Returns the caller's role and rights, and whether it has a certain right.
      parameters:
        - { name: role, in: query, description: The role to check instead of the caller's; only for administrators., schema: { type: string } }
        - { name: right, in: query, description: The right to check., schema: { $ref: '#/components/schemas/Right' } }
        - { name: namespace, in: query, description: 'The namespace of the right; empty with RIGHT_BACK_UP, RIGHT_ADMIN and RIGHT_AS_ROLE.', schema: { type: string } }
        - { name: name, in: query, description: 'The name of the service or key, or a prefix followed by "*".', schema: { type: string } }
      responses:
        '200':
          description: The role with its rights.
          content: { application/json: { schema: { $ref: '#/components/schemas/CheckAccessResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/login:
    post:
      operationId: logIn
      summary: Returns a token for a name and a password.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/LogInRequest' } } }
      responses:
        '200':
          description: The token, for the header Authorization.
          content: { application/json: { schema: { $ref: '#/components/schemas/LogInResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/logout:
    post:
      operationId: logOut
      summary: Revokes the token of the request if a login has created it.
      responses:
        '200':
          description: Whether the token was revoked.
          content: { application/json: { schema: { $ref: '#/components/schemas/LogOutResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/register:
    post:
      operationId: registerInstances
      summary: Registers up to 1,000 instances under one lease, all or none.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/RegisterRequest' } } }
      responses:
        '200':
          description: The instances are registered, and a quorum has stored them.
          content: { application/json: { schema: { $ref: '#/components/schemas/RegisterResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/leases/{lease_id}/renew:
    parameters:
      - { name: lease_id, in: path, required: true, description: The leaseId of a registration., schema: { $ref: '#/components/schemas/Int64' } }
    post:
      operationId: renew
      summary: Renews a lease.
      responses:
        '200':
          description: The lease is valid for at least its time to live, counted from the arrival of the request.
          content: { application/json: { schema: { $ref: '#/components/schemas/LeaseRenewal' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/renew:
    post:
      operationId: renewMany
      summary: Renews up to 10,000 leases.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/KeepAliveRequest' } } }
      responses:
        '200':
          description: The result for each lease, in the order of the request.
          content: { application/json: { schema: { $ref: '#/components/schemas/KeepAliveResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/services/{service}/history:
    parameters:
      - $ref: '#/components/parameters/service'
    get:
      operationId: resolveAt
      summary: Returns the instances of a service at an earlier time (at) or revision (at_revision).
      description: If the node's change log does not reach back so far, the error is COMPACTED (410); oldest_millis in its metadata is the oldest possible time.
      parameters:
        - { name: at, in: query, description: 'A time with its zone, such as 2026-05-04T14:05:00Z, or milliseconds since 1970.', schema: { type: string } }
        - { name: at_revision, in: query, description: The state after this revision., schema: { $ref: '#/components/schemas/Int64' } }
        - $ref: '#/components/parameters/namespace'
        - $ref: '#/components/parameters/filter'
        - { name: subset, in: query, description: Only the instances of this subset of the service's spec., schema: { type: string } }
        - { name: healthy_only, in: query, description: Only instances that were to receive traffic., allowEmptyValue: true, schema: { type: boolean } }
        - { name: endpoint, in: query, description: Only instances that had an endpoint of this name., schema: { type: string } }
        - { name: limit, in: query, description: The most instances to return in all pages together; 0 means all., schema: { type: integer, minimum: 0 } }
        - $ref: '#/components/parameters/page_size'
        - $ref: '#/components/parameters/page_token'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/min_revision'
        - $ref: '#/components/parameters/max_lag_millis'
      responses:
        '200':
          description: The instances at asOfRevision.
          content: { application/json: { schema: { $ref: '#/components/schemas/ResolveResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/changes:
    get:
      operationId: listChanges
      summary: Lists the changes of services with their times and callers, the newest first.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - { name: service, in: query, description: Only changes of this service., schema: { type: string } }
        - { name: prefix, in: query, description: Only changes of services whose names begin with this prefix; not together with service., schema: { type: string } }
        - { name: from, in: query, description: 'Only changes since this time, such as 2026-05-04T14:05:00Z, or in milliseconds since 1970.', schema: { type: string } }
        - { name: to, in: query, description: 'Only changes until this time, in one of the formats of from.', schema: { type: string } }
        - { name: from_revision, in: query, description: Only changes since this revision., schema: { $ref: '#/components/schemas/Int64' } }
        - { name: to_revision, in: query, description: Only changes until this revision., schema: { $ref: '#/components/schemas/Int64' } }
        - { name: oldest_first, in: query, description: Returns the oldest changes first., allowEmptyValue: true, schema: { type: boolean } }
        - { name: previous_values, in: query, description: Whether changes contain the previous values., allowEmptyValue: true, schema: { type: boolean } }
        - $ref: '#/components/parameters/page_size'
        - $ref: '#/components/parameters/page_token'
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/min_revision'
        - $ref: '#/components/parameters/max_lag_millis'
      responses:
        '200':
          description: One page of the list.
          content: { application/json: { schema: { $ref: '#/components/schemas/ListChangesResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/watch:
    get:
      operationId: watch
      summary: Watches services, instances or keys, and returns server-sent events.
      description: >-
        Events are created, snapshot, deltas, changes, progress, freshness and canceled. The data of each is the message with that name
        (docs/watch.md) as JSON. After an event with an id, the watch can be resumed on any node.
      parameters:
        - $ref: '#/components/parameters/namespace'
        - { name: service, in: query, description: 'The name of the service; with the scopes SERVICES and SERVICE_NAMES, a prefix of names.', schema: { type: string } }
        - { name: scope, in: query, schema: { type: string, enum: [WATCH_SCOPE_SERVICE, WATCH_SCOPE_INSTANCE, WATCH_SCOPE_SERVICES, WATCH_SCOPE_SERVICE_NAMES, WATCH_SCOPE_KEY, WATCH_SCOPE_KEYS] } }
        - { name: mode, in: query, schema: { type: string, enum: [WATCH_MODE_STATE, WATCH_MODE_CHANGES] } }
        - { name: instance_id, in: query, description: 'The instance, with the scope INSTANCE.', schema: { type: string } }
        - { name: key, in: query, description: 'The key, with the scope KEY; a prefix of keys, with the scope KEYS.', schema: { type: string } }
        - $ref: '#/components/parameters/filter'
        - { name: previous_values, in: query, description: Whether changes contain the previous values., allowEmptyValue: true, schema: { type: boolean } }
        - { name: last_event_id, in: query, description: The same as the header Last-Event-ID., schema: { type: string } }
        - { name: Last-Event-ID, in: header, description: Resumes the watch after the event with this id., schema: { type: string } }
      responses:
        '200':
          description: The events.
          content: { text/event-stream: { schema: { $ref: '#/components/schemas/WatchEvent' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/cluster/checkup:
    get:
      operationId: checkup
      summary: Checks the cluster for current and impending faults, and returns advice.
      responses:
        '200':
          description: The findings, the most severe first, and the state of each member.
          content: { application/json: { schema: { $ref: '#/components/schemas/CheckupResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/cluster/members:
    get:
      operationId: members
      summary: Lists the members of the cluster as this node knows them.
      responses:
        '200':
          description: The members.
          content: { application/json: { schema: { $ref: '#/components/schemas/MembersResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
  /v1/cluster/status:
    get:
      operationId: status
      summary: Returns the state of this node.
      responses:
        '200':
          description: The state.
          content: { application/json: { schema: { $ref: '#/components/schemas/StatusResponse' } } }
        4XX: { $ref: '#/components/responses/Error' }
        default: { $ref: '#/components/responses/Error' }
components:
  securitySchemes:
    token: { type: http, scheme: bearer, description: 'The token of a role, rct_….' }
    password: { type: http, scheme: basic, description: 'Any name, and the token as password.' }
  parameters:
    service: { name: service, in: path, required: true, schema: { type: string } }
    instance_id: { name: instance_id, in: path, required: true, schema: { type: string } }
    namespace: { name: namespace, in: query, description: The namespace; empty means default., schema: { type: string } }
    filter: { name: filter, in: query, description: Only instances that match this filter (docs/filter.md)., schema: { type: string } }
    page_size: { name: page_size, in: query, schema: { type: integer, minimum: 0, maximum: 10000 } }
    page_token: { name: page_token, in: query, description: The nextPageToken of the previous page., schema: { type: string } }
    consistency: { name: consistency, in: query, description: 'The consistency of the read. Use only one of consistency, min_revision and max_lag_millis.', schema: { type: string, enum: [linearizable, any], default: linearizable } }
    min_revision: { name: min_revision, in: query, description: The response must be at least as new as this revision., schema: { $ref: '#/components/schemas/Int64' } }
    max_lag_millis: { name: max_lag_millis, in: query, description: The response must be at most this many milliseconds behind the leader., schema: { $ref: '#/components/schemas/Int64' } }
  responses:
    Error:
      description: The request was refused or has failed. docs/errors.md lists the reasons and their statuses.
      content: { application/json: { schema: { $ref: '#/components/schemas/Error' } } }
  schemas:
    Error:
      type: object
      required: [reason, message]
      properties:
        reason: { type: string, description: 'The name of the error, for programs.' }
        message: { type: string, description: 'A message for people, in one line.' }
        metadata: { type: object, additionalProperties: { type: string } }
    Int64: { type: [string, integer], format: int64, description: 'A string in responses. In requests, it may also be a number.' }
    WatchEvent:
      type: object
      description: 'The JSON in the data of an event, by the name of the event.'
      properties:
        created: { $ref: '#/components/schemas/WatchCreated' }
        snapshot: { $ref: '#/components/schemas/WatchSnapshot' }
        deltas: { $ref: '#/components/schemas/WatchDeltas' }
        changes: { $ref: '#/components/schemas/WatchChanges' }
        progress: { $ref: '#/components/schemas/WatchProgress' }
        freshness: { $ref: '#/components/schemas/WatchFreshness' }
        canceled: { $ref: '#/components/schemas/WatchCanceled' }
    RegisterRequest:
      type: object
      description: 'Registers one or more instances under one lease.'
      additionalProperties: false
      properties:
        instances: { type: array, items: { $ref: '#/components/schemas/Instance' }, description: '1 to 1,000 instances; keys must be distinct.' }
        ttlMillis: { $ref: '#/components/schemas/Int64', description: 'Makes a new lease with this time to live, in milliseconds: 1,000 to 86,400,000, else TTL_OUT_OF_RANGE. The lease ends with the last instance or key it carries.' }
        leaseId: { $ref: '#/components/schemas/Int64', description: 'Attaches to this lease, else LEASE_NOT_FOUND. A lease carries at most 1,000 instances (LEASE_FULL).' }
    RegisterResponse:
      type: object
      description: 'The instances are registered, and a quorum has stored them.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the registration.' }
        leaseId: { $ref: '#/components/schemas/Int64', description: 'The lease to keep alive.' }
        ttlMillis: { $ref: '#/components/schemas/Int64', description: 'The lease''s time to live in milliseconds, as granted.' }
    UpdateRequest:
      type: object
      description: 'Changes fields of one instance. Absent fields keep their value.'
      additionalProperties: false
      properties:
        incarnation: { $ref: '#/components/schemas/Int64', description: 'The expected incarnation; if the current one differs, the request is refused with STALE_INCARNATION. 0 accepts any incarnation (for operators).' }
        status: { $ref: '#/components/schemas/Status', description: 'New status. UNSPECIFIED is refused.' }
        weight: { type: integer, minimum: 0, maximum: 4294967295, description: 'New weight, 0 to 65535.' }
        metadata: { $ref: '#/components/schemas/MetadataPatch', description: 'New metadata, replacing all of it.' }
        tags: { $ref: '#/components/schemas/TagsPatch', description: 'New tags, replacing all of them.' }
        sessionId: { $ref: '#/components/schemas/Int64', description: 'The session for exactly-once writes, from OpenSession; 0 means none. Then a retry may take effect twice, which is harmless for an update, unless another client has written meanwhile.' }
        sequence: { $ref: '#/components/schemas/Int64', description: 'Number of this write within the session, from 1, never reused. Required with session_id.' }
        lowestUnacknowledged: { $ref: '#/components/schemas/Int64', description: 'The lowest sequence whose outcome the client does not know yet; the server forgets lower ones.' }
        expectedRevision: { $ref: '#/components/schemas/Int64', description: 'The mod_revision that the caller has read. If the current one differs, the request is refused with REVISION_MISMATCH, so that no unseen change is overwritten. 0 accepts any revision.' }
    UpdateResponse:
      type: object
      description: 'The change is durable.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the change, or of the last change if nothing differed.' }
        instance: { $ref: '#/components/schemas/Instance', description: 'The instance after the change.' }
    MetadataPatch:
      type: object
      description: 'The whole new metadata of an instance.'
      additionalProperties: false
      properties:
        entries: { type: object, additionalProperties: { type: string }, description: 'All metadata of the instance: up to 64 pairs, 16 KiB in all.' }
    TagsPatch:
      type: object
      description: 'The whole new tag list of an instance.'
      additionalProperties: false
      properties:
        values: { type: array, items: { type: string }, description: 'All tags of the instance: up to 64, each 1 to 128 bytes.' }
    DeregisterResponse:
      type: object
      description: 'The instance is removed, and a quorum has stored this.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the removal.' }
    KeepAliveRequest:
      type: object
      description: 'Renews leases.'
      additionalProperties: false
      properties:
        leaseIds: { type: array, items: { $ref: '#/components/schemas/Int64' }, description: '1 to 10,000 lease ids.' }
    KeepAliveResponse:
      type: object
      description: 'The response to one KeepAliveRequest.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Identifies the cluster, the history, the node and the revision.' }
        renewals: { type: array, items: { $ref: '#/components/schemas/LeaseRenewal' }, description: 'The result for each lease id of the request, in the same order.' }
    LeaseRenewal:
      type: object
      description: 'The result for one lease.'
      additionalProperties: false
      properties:
        leaseId: { $ref: '#/components/schemas/Int64', description: 'The lease.' }
        alive: { type: boolean, description: 'Whether the lease was renewed. If not, it no longer exists: register again with a higher incarnation.' }
        ttlMillis: { $ref: '#/components/schemas/Int64', description: 'The lease''s time to live in milliseconds from the arrival of the request; 0 if it was not renewed. A client should rely on only 80% of it, counted from when it sent the request.' }
    ResolveResponse:
      type: object
      description: 'Instances of one service. All instances in a response are of the same revision.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the node at the time of the response.' }
        instances: { type: array, items: { $ref: '#/components/schemas/Instance' }, description: 'Sorted by instance id, unless the request contains a locality. Instances that are not UP are included, unless the request has healthy_only.' }
        serviceRevision: { $ref: '#/components/schemas/Int64', description: 'The revision of the last change of this service; 0 if there never was one.' }
        lagMillis: { $ref: '#/components/schemas/Int64', description: 'Milliseconds since the node last heard from a leader and had applied everything it then knew of; 0 for a linearizable read.' }
        nextPageToken: { type: string, description: 'The page_token of the next request; empty on the last page. Also set if the request has no page_size but there are more instances than fit into the response.' }
        revisionMoved: { type: boolean, description: 'Whether the service has changed since the first page, so that the pages are of different revisions. An instance that did not change meanwhile is still on exactly one page.' }
        spec: { $ref: '#/components/schemas/ServiceSpec', description: 'The spec of the service, as of service_revision; absent if there is none.' }
        guarded: { type: boolean, description: 'Whether the mass-expiry guard of the namespace is engaged: too many leases have lapsed at once, and their instances are kept as suspect.' }
        asOfRevision: { $ref: '#/components/schemas/Int64', description: 'Only for the past: the last revision of the registry at the requested time. The instances, the spec and serviceRevision are of this revision; guarded is not known.' }
        asOfMillis: { $ref: '#/components/schemas/Int64', description: 'Only for the past: the time of asOfRevision, in milliseconds since 1970 by the cluster''s clock; 0 if the change log does not contain it.' }
    ListChangesResponse:
      type: object
      description: 'A page of changes.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the node at the time of the response.' }
        revisions: { type: array, items: { $ref: '#/components/schemas/ChangedRevision' }, description: 'In the requested order. If more is set, the same revision continues in the next element, which may be the first of the next page. The changes of a revision are in the order in which they were made.' }
        nextPageToken: { type: string, description: 'The page_token of the next request; empty on the last page. Other pages may also be short or empty, since a node reads 100,000 revisions at a time.' }
        oldestRevision: { $ref: '#/components/schemas/Int64', description: 'The first revision in this node''s change log. Earlier changes are not known; with 1, there were none.' }
        oldestMillis: { $ref: '#/components/schemas/Int64', description: 'The time of oldestRevision, in milliseconds since 1970; 0 while the change log is empty.' }
        lagMillis: { $ref: '#/components/schemas/Int64', description: 'Milliseconds since the node last heard from a leader and had applied everything it then knew of; 0 for a linearizable read.' }
        nowMillis: { $ref: '#/components/schemas/Int64', description: 'The current time by the cluster''s clock, in milliseconds since 1970.' }
    GetInstanceResponse:
      type: object
      description: 'One instance.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the node at the time of the response.' }
        instance: { $ref: '#/components/schemas/Instance', description: 'The instance, with any status.' }
        lagMillis: { $ref: '#/components/schemas/Int64', description: 'Milliseconds since the node last heard from a leader and had applied everything it then knew of; 0 for a linearizable read.' }
    ListNamespacesResponse:
      type: object
      description: 'The namespaces.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the node at the time of the response.' }
        namespaces: { type: array, items: { type: string }, description: 'The names in lower case, sorted; at most the first 1,000.' }
    ListServicesResponse:
      type: object
      description: 'A page of services.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the node at the time of the response. Pages may be of different revisions.' }
        services: { type: array, items: { $ref: '#/components/schemas/ServiceSummary' }, description: 'Sorted by name; the case does not matter.' }
        nextPageToken: { type: string, description: 'The page_token of the next request; empty on the last page. Other pages of a filtered list may also be short or empty, since a node filters 10,000 services at a time.' }
    ServiceSummary:
      type: object
      description: 'One service in a list.'
      additionalProperties: false
      properties:
        namespace: { type: string, description: 'The namespace, with the spelling of the service''s spec, or else of its first instance.' }
        service: { type: string, description: 'The name, with the spelling of the service''s spec, or else of its first instance.' }
        instances: { type: integer, minimum: 0, maximum: 4294967295, description: 'The number of instances, with any status.' }
        serviceRevision: { $ref: '#/components/schemas/Int64', description: 'The revision of the last change of this service.' }
        labels: { type: object, additionalProperties: { type: string }, description: 'The labels of its spec.' }
        up: { type: integer, minimum: 0, maximum: 4294967295, description: 'The number of instances that are to receive traffic: those with the effective status UP.' }
    ExplainResponse:
      type: object
      description: 'Explains why an instance does or does not receive traffic.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the node at the time of the response.' }
        inPool: { type: boolean, description: 'Whether such callers send traffic to the instance: no finding excludes it.' }
        verdict: { type: string, description: 'The result in one sentence, for people.' }
        findings: { type: array, items: { $ref: '#/components/schemas/Finding' }, description: 'The findings, in the order in which they are evaluated.' }
        instance: { $ref: '#/components/schemas/Instance', description: 'The instance; absent if it is not registered.' }
        lagMillis: { $ref: '#/components/schemas/Int64', description: 'Milliseconds since the node last heard from a leader and had applied everything it then knew of; 0 for a linearizable read.' }
    Finding:
      type: object
      description: 'One reason why an instance does or does not receive traffic.'
      additionalProperties: false
      properties:
        kind: { $ref: '#/components/schemas/FindingKind', description: 'The kind of the finding.' }
        excludes: { type: boolean, description: 'Whether the instance receives no traffic because of this finding alone.' }
        sentence: { type: string, description: 'The finding as a sentence, for people.' }
    FindingKind:
      type: string
      description: 'What a finding is about.'
      enum: [FINDING_KIND_UNSPECIFIED, FINDING_KIND_UNKNOWN_INSTANCE, FINDING_KIND_REMOVED, FINDING_KIND_REGISTERED, FINDING_KIND_LEASE, FINDING_KIND_SUSPECT, FINDING_KIND_REPORTED, FINDING_KIND_LIFECYCLE, FINDING_KIND_OVERRIDE, FINDING_KIND_WEIGHT, FINDING_KIND_ENDPOINT, FINDING_KIND_SUBSET, FINDING_KIND_FILTER, FINDING_KIND_NEARNESS]
    SetLifecycleRequest:
      type: object
      description: 'Changes the lifecycle of an instance.'
      additionalProperties: false
      properties:
        incarnation: { $ref: '#/components/schemas/Int64', description: 'The expected incarnation; if the current one differs, the request is refused with STALE_INCARNATION. 0 accepts any incarnation (for operators).' }
        lifecycle: { $ref: '#/components/schemas/Lifecycle', description: 'The new lifecycle. UNSPECIFIED is refused.' }
        graceMillis: { $ref: '#/components/schemas/Int64', description: 'With DRAINING: milliseconds until the instance counts as terminating, 1,000 to 86,400,000; else 0.' }
        sessionId: { $ref: '#/components/schemas/Int64', description: 'The session for exactly-once writes, from OpenSession; 0 means none.' }
        sequence: { $ref: '#/components/schemas/Int64', description: 'The number of this write within the session, from 1, never reused. Required with session_id.' }
        lowestUnacknowledged: { $ref: '#/components/schemas/Int64', description: 'The lowest sequence whose outcome the client does not know yet; the server forgets lower ones.' }
    SetLifecycleResponse:
      type: object
      description: 'The change is durable.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the change, or of the last change if nothing differed.' }
        instance: { $ref: '#/components/schemas/Instance', description: 'The instance after the change.' }
    SetOverrideRequest:
      type: object
      description: 'Overrides the status of an instance.'
      additionalProperties: false
      properties:
        status: { $ref: '#/components/schemas/Status', description: 'The status that callers should use. UNSPECIFIED is refused.' }
        actor: { type: string, description: 'The name of the operator: 1 to 128 bytes.' }
        reason: { type: string, description: 'The reason: up to 1,024 bytes.' }
        ttlMillis: { $ref: '#/components/schemas/Int64', description: 'Milliseconds after which the override ends, 1,000 to 31,622,400,000 (366 days); 0 means never.' }
        sessionId: { $ref: '#/components/schemas/Int64', description: 'The session for exactly-once writes, from OpenSession; 0 means none.' }
        sequence: { $ref: '#/components/schemas/Int64', description: 'The number of this write within the session, from 1, never reused. Required with session_id.' }
        lowestUnacknowledged: { $ref: '#/components/schemas/Int64', description: 'The lowest sequence whose outcome the client does not know yet; the server forgets lower ones.' }
    SetOverrideResponse:
      type: object
      description: 'The override is durable.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the instance''s change, or of the registry if the instance is not registered.' }
        override: { $ref: '#/components/schemas/StatusOverride', description: 'The current override.' }
    ClearOverrideResponse:
      type: object
      description: 'There is no override any more.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the instance''s change, or of the registry if nothing changed for callers.' }
        existed: { type: boolean, description: 'Whether there was an override.' }
    ListOverridesResponse:
      type: object
      description: 'A page of overrides.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the node at the time of the response. Pages may be of different revisions.' }
        overrides: { type: array, items: { $ref: '#/components/schemas/InstanceOverride' }, description: 'Sorted by service name, whose case does not matter, and instance id.' }
        nextPageToken: { type: string, description: 'The page_token of the next request; empty on the last page.' }
    InstanceOverride:
      type: object
      description: 'An override, with the key of its instance.'
      additionalProperties: false
      properties:
        key: { $ref: '#/components/schemas/InstanceKey', description: 'The key of the instance.' }
        override: { $ref: '#/components/schemas/StatusOverride', description: 'The override.' }
    PutServiceSpecResponse:
      type: object
      description: 'The spec is durable.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the change, or of the last change if nothing differed.' }
        spec: { $ref: '#/components/schemas/ServiceSpec', description: 'The current spec.' }
    GetServiceSpecResponse:
      type: object
      description: 'The spec of a service.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the node at the time of the response.' }
        spec: { $ref: '#/components/schemas/ServiceSpec', description: 'The current spec.' }
        lagMillis: { $ref: '#/components/schemas/Int64', description: 'Milliseconds since the node last heard from a leader and had applied everything it then knew of; 0 for a linearizable read.' }
    DeleteServiceSpecResponse:
      type: object
      description: 'There is no spec any more.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the change.' }
    GuardStatusResponse:
      type: object
      description: 'The state of a mass-expiry guard.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the node at the time of the response.' }
        engaged: { type: boolean, description: 'Whether the guard is engaged. While it is, lapsed leases become suspect, and hardly any expires.' }
        sinceMillis: { $ref: '#/components/schemas/Int64', description: 'Wall-clock time at which the guard was last engaged or released; 0 if it was never engaged.' }
        leasesThen: { type: integer, minimum: 0, maximum: 4294967295, description: 'The number of leases without keys when the guard was last engaged. It does not keep leases with keys.' }
        leases: { type: integer, minimum: 0, maximum: 4294967295, description: 'The current number of leases without keys; 0 if the guard was never engaged.' }
        suspects: { type: integer, minimum: 0, maximum: 4294967295, description: 'The number of suspect leases.' }
        releasedBy: { type: string, description: 'The operator who released the guard; empty if it is engaged or has ended by itself.' }
        lagMillis: { $ref: '#/components/schemas/Int64', description: 'Milliseconds since the node last heard from a leader and had applied everything it then knew of; 0 for a linearizable read.' }
    ReleaseGuardRequest:
      type: object
      description: 'Releases a guard.'
      additionalProperties: false
      properties:
        namespace: { type: string, description: 'Namespace; empty means "default".' }
        actor: { type: string, description: 'The name of the operator: 1 to 128 bytes.' }
    ReleaseGuardResponse:
      type: object
      description: 'The guard is not engaged.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the registry.' }
        wasEngaged: { type: boolean, description: 'Whether the guard was engaged.' }
        suspects: { type: integer, minimum: 0, maximum: 4294967295, description: 'The number of leases that may now expire.' }
    ListHostsResponse:
      type: object
      description: 'A page of hosts, without the texts of their checks.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the node.' }
        hosts: { type: array, items: { $ref: '#/components/schemas/Host' }, description: 'Up to 1,000 hosts.' }
        more: { type: boolean, description: 'Whether there are more.' }
    RemoveHostResponse:
      type: object
      description: 'The result of the removal of a host.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Contains the revision of the removal.' }
        removed: { type: boolean, description: 'Whether the host was removed.' }
    Host:
      type: object
      description: 'A machine.'
      additionalProperties: false
      properties:
        namespace: { type: string, description: 'The namespace of its leases.' }
        name: { type: string, description: 'Its name; case-insensitive.' }
        address: { type: string, description: 'IP address or DNS name.' }
        metadata: { type: object, additionalProperties: { type: string }, description: 'Pairs such as the zone.' }
        taggedAddresses: { type: object, additionalProperties: { type: string }, description: 'Further addresses by their tags.' }
        checks: { type: array, items: { $ref: '#/components/schemas/HealthCheck' }, description: 'The checks of the whole host.' }
        leaseIds: { type: array, items: { $ref: '#/components/schemas/Int64' }, description: 'The leases of its instances.' }
        leaving: { type: boolean, description: 'Whether its agent stops in order.' }
        external: { type: boolean, description: 'Whether the host has no agent.' }
        id: { type: string, description: 'The node id that a client of Consul has given.' }
        silentSinceMillis: { $ref: '#/components/schemas/Int64', description: 'Wall-clock time at which its lease expired; 0 unless the host is silent.' }
        lostInstances: { type: integer, minimum: 0, maximum: 4294967295, description: 'The number of instances that it had then.' }
        healthyRevision: { $ref: '#/components/schemas/Int64', description: 'The revision since which its leases were always renewed in time; otherwise 0.' }
        createRevision: { $ref: '#/components/schemas/Int64', description: 'The revision at which it was first recorded.' }
        modRevision: { $ref: '#/components/schemas/Int64', description: 'The revision of the last change of its name, id, addresses or metadata.' }
    HealthCheck:
      type: object
      description: 'A health check with its last result.'
      additionalProperties: false
      properties:
        id: { type: string, description: 'Unique on its host.' }
        name: { type: string, description: 'The name for people.' }
        status: { $ref: '#/components/schemas/CheckStatus', description: 'The last result.' }
        notes: { type: string, description: 'Text from the definition of the check.' }
        output: { type: string, description: 'Text of the last result.' }
        type: { type: string, description: 'The kind of check, such as "http".' }
        interval: { type: string, description: 'The time between two probes.' }
        timeout: { type: string, description: 'The time limit of a probe.' }
        definition: { type: string, description: 'The definition as JSON, for checks that another program runs.' }
        createRevision: { $ref: '#/components/schemas/Int64', description: 'The revision at which it was first recorded.' }
        modRevision: { $ref: '#/components/schemas/Int64', description: 'The revision of its last change.' }
        healthyRevision: { $ref: '#/components/schemas/Int64', description: 'The revision since which it has not been critical; 0 while it is.' }
    CheckAccessResponse:
      type: object
      description: 'The role and the rights of the caller.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader' }
        role: { type: string, description: 'The name of the role, or "anonymous".' }
        mode: { $ref: '#/components/schemas/AccessMode' }
        allowed: { type: boolean, description: 'Whether the rules allow the wanted right, even if they are not enforced.' }
        reason: { type: string, description: 'The grant that allows it, or why it is not allowed, in one line for people.' }
        grants: { type: array, items: { $ref: '#/components/schemas/Grant' }, description: 'All rights of the role, including those of other roles.' }
    Grant:
      type: object
      description: 'A right, and the names for which it is granted.'
      additionalProperties: false
      properties:
        right: { $ref: '#/components/schemas/Right' }
        namespace: { type: string, description: 'A namespace, or "*" for all; must be empty with BACK_UP, ADMIN and AS_ROLE, and only with these.' }
        name: { type: string, description: 'The name of a service or a key, or a prefix followed by "*"; with AS_ROLE, the name of the role.' }
    Right:
      type: string
      description: 'A right of a role.'
      enum: [RIGHT_UNSPECIFIED, RIGHT_READ, RIGHT_REGISTER, RIGHT_OPERATE, RIGHT_READ_KEYS, RIGHT_WRITE_KEYS, RIGHT_BACK_UP, RIGHT_ADMIN, RIGHT_AS_ROLE]
    AccessMode:
      type: string
      description: 'Whether the access rules are enforced.'
      enum: [ACCESS_MODE_UNSPECIFIED, ACCESS_MODE_OFF, ACCESS_MODE_OBSERVE, ACCESS_MODE_ENFORCE]
    LogInRequest:
      type: object
      description: 'Requests a token.'
      additionalProperties: false
      properties:
        name: { type: string }
        password: { type: string }
    LogInResponse:
      type: object
      description: 'The new token.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader' }
        token: { type: string, description: 'The token, to be sent with every request.' }
        expiresMillis: { $ref: '#/components/schemas/Int64', description: 'When the token expires, in milliseconds since 1970.' }
    LogOutResponse:
      type: object
      description: 'The result of a logout.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader' }
        revoked: { type: boolean, description: 'Whether the token is invalid now. It stays valid if an administrator has created it, or if it was created below feature level 5.' }
    ServiceSpec:
      type: object
      description: 'The settings of a service, which operators store independently of its instances. At most 64 KiB encoded; more is refused with RECORD_TOO_LARGE.'
      additionalProperties: false
      properties:
        namespace: { type: string, description: 'Namespace of the service; empty means "default". Else INVALID_NAME.' }
        service: { type: string, description: 'Name of the service, else INVALID_NAME.' }
        labels: { type: object, additionalProperties: { type: string }, description: 'Labels with a value: up to 64 pairs, 16 KiB in all (keys and values). Else METADATA_TOO_LARGE.' }
        defaultTtlMillis: { $ref: '#/components/schemas/Int64', description: 'Time to live of leases for registrations without one, in milliseconds: 1,000 to 86,400,000, else TTL_OUT_OF_RANGE. 0 means the registry''s default, 30,000.' }
        floor: { type: integer, minimum: 0, maximum: 4294967295, description: 'The number of instances that lapsed leases do not reduce further: below it, instances with lapsed leases become suspect instead of being removed. 0, the default, means no floor; at most 100,000.' }
        loadBalancing: { $ref: '#/components/schemas/LoadBalancing', description: 'A hint on how callers should choose among instances.' }
        subsets: { type: object, additionalProperties: { type: string }, description: 'Named parts of the service: up to 32 filters (docs/filter.md) by name. Names have 1 to 64 characters of [A-Za-z0-9._-], else INVALID_NAME. An invalid filter is refused with INVALID_FILTER.' }
        createRevision: { $ref: '#/components/schemas/Int64', description: 'The revision that created the spec. Set by the server; ignored in requests.' }
        modRevision: { $ref: '#/components/schemas/Int64', description: 'The revision of its last change. Set by the server; ignored in requests.' }
    Instance:
      type: object
      description: 'One running copy of a service, as its owner describes it. An instance is identified by (namespace, service, instance_id); the case of namespace and service does not matter. The whole record may be at most 64 KiB encoded; more is refused with RECORD_TOO_LARGE.'
      additionalProperties: false
      properties:
        namespace: { type: string, description: 'Namespace of the service: 1 to 128 characters of [A-Za-z0-9._-]. Empty means "default". Anything else is refused with INVALID_NAME.' }
        service: { type: string, description: 'Name of the service: 1 to 128 characters of [A-Za-z0-9._-], else INVALID_NAME.' }
        instanceId: { type: string, description: 'Name of the instance within its service: 1 to 256 printable ASCII characters, else INVALID_NAME.' }
        incarnation: { $ref: '#/components/schemas/Int64', description: 'A fencing token, chosen by the client: higher than in all earlier lives of this instance. The wall clock in microseconds is suitable. If it is lower than the current one, or not higher than that of a removed instance, the request is refused with STALE_INCARNATION. Must be positive.' }
        endpoints: { type: array, items: { $ref: '#/components/schemas/Endpoint' }, description: 'Where the instance can be reached: 1 to 16, with distinct names. None is refused with ENDPOINT_REQUIRED, more than 16 with TOO_MANY_ENDPOINTS.' }
        locality: { $ref: '#/components/schemas/Locality', description: 'Where the instance runs. Optional.' }
        weight: { type: integer, minimum: 0, maximum: 4294967295, description: 'Share of traffic relative to other instances of the service, 0 to 65535. Absent means 100; 0 means listed but not chosen by weighted balancing. Outside the range: INVALID_WEIGHT.' }
        version: { type: string, description: 'The version of the software: a line of up to 128 bytes. Semantic versions can be compared in filters.' }
        tags: { type: array, items: { type: string }, description: 'Labels without a value: up to 64, each 1 to 128 bytes without line breaks; repeats are dropped. Else INVALID_TAGS.' }
        metadata: { type: object, additionalProperties: { type: string }, description: 'Labels with a value: up to 64 pairs, 16 KiB in all (keys and values), keys of 1 to 128 bytes without line breaks. Else METADATA_TOO_LARGE.' }
        status: { $ref: '#/components/schemas/Status', description: 'The status that the instance reports. Absent (UNSPECIFIED) means STATUS_UP on registration.' }
        leaseId: { $ref: '#/components/schemas/Int64', description: 'The lease that keeps the instance alive. Set by the server; ignored in requests.' }
        createRevision: { $ref: '#/components/schemas/Int64', description: 'The revision at which the instance was registered. Set by the server; ignored in requests.' }
        modRevision: { $ref: '#/components/schemas/Int64', description: 'The revision of the last change of this record. Set by the server; ignored in requests.' }
        lifecycle: { $ref: '#/components/schemas/Lifecycle', description: 'The lifecycle of the instance; a registration resets it. Set by the server; ignored in requests (SetLifecycle changes it).' }
        drainDeadlineMillis: { $ref: '#/components/schemas/Int64', description: 'The time from which a draining instance counts as terminating, in milliseconds since 1970 by the cluster''s clock; 0 for others. Set by the server.' }
        override: { $ref: '#/components/schemas/StatusOverride', description: 'The status that an operator has set instead; absent without an override. It remains when the registration ends. Set by the server (SetOverride changes it).' }
        suspect: { type: boolean, description: 'Whether the lease has lapsed, and the instance is kept only because too many leases lapsed at once (mass-expiry guard) or because of the floor of the service. The instance may be gone. Set by the server.' }
        effectiveStatus: { $ref: '#/components/schemas/Status', description: 'The status that callers should use: the override, else OUT_OF_SERVICE if the instance is draining, else status. Set by the server.' }
        statusCause: { $ref: '#/components/schemas/StatusCause', description: 'The reason for effective_status. Set by the server.' }
    Endpoint:
      type: object
      description: 'One address of an instance.'
      additionalProperties: false
      properties:
        name: { type: string, description: 'Name within the instance, such as "http" or "admin": 1 to 64 characters of [A-Za-z0-9._-]. Empty means "default". Names are distinct within an instance, else INVALID_ENDPOINT.' }
        protocol: { type: string, description: 'The protocol, such as "http", "grpc" or "tcp": up to 32 characters of [A-Za-z0-9._+-].' }
        host: { type: string, description: 'Host name or literal IP address, IPv6 without brackets: up to 253 characters. A URL, a port or an unreplaced variable is refused with INVALID_ENDPOINT.' }
        port: { type: integer, minimum: 0, maximum: 4294967295, description: 'TCP or UDP port, 1 to 65535, else INVALID_ENDPOINT.' }
        tls: { type: boolean, description: 'Whether callers must use TLS.' }
    Locality:
      type: object
      description: 'Where something runs. Each part is a line of up to 128 bytes, and empty if it is unknown.'
      additionalProperties: false
      properties:
        region: { type: string, description: 'Region, such as "eu-west".' }
        zone: { type: string, description: 'Zone within the region.' }
        subZone: { type: string, description: 'Part of the zone, such as a rack.' }
    StatusOverride:
      type: object
      description: 'A status that an operator has set for an instance, in place of the one that it reports. It is stored separately: it can be set before the instance registers, and remains after the next registration.'
      additionalProperties: false
      properties:
        status: { $ref: '#/components/schemas/Status', description: 'The status that replaces the reported one.' }
        actor: { type: string, description: 'The name of the operator: 1 to 128 bytes.' }
        reason: { type: string, description: 'The reason: up to 1,024 bytes.' }
        expiresMillis: { $ref: '#/components/schemas/Int64', description: 'When the override ends, in milliseconds since 1970 by the cluster''s clock; 0 means never.' }
    ResponseHeader:
      type: object
      description: 'Part of every response. A client accepts only the first cluster_id that it has received. If the history_id changes, it discards its state and takes a new snapshot.'
      additionalProperties: false
      properties:
        clusterId: { type: string, format: byte, description: '16 bytes: the cluster. Made at bootstrap, kept by restore and forced recovery.' }
        historyId: { type: string, format: byte, description: '16 bytes: the history of revisions. New at bootstrap, restore and forced recovery.' }
        nodeId: { type: string, format: byte, description: '16 bytes: the node that sent the response.' }
        revision: { $ref: '#/components/schemas/Int64', description: 'The revision of the registry on the responding node; for a write, the revision of the write.' }
    WatchCreated:
      type: object
      description: 'The watch was created.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Identifies the cluster, the history, the node and the revision.' }
        stale: { type: boolean, description: 'Whether the node has no contact with its leader. A WatchFreshness message follows when this changes.' }
        startRevision: { $ref: '#/components/schemas/Int64', description: 'With the mode CHANGES, the first revision that may be delivered: the requested one, or by default the one after the node''s current revision.' }
    WatchSnapshot:
      type: object
      description: 'Everything that is watched, at one revision. A client collects the parts until last, and then replaces its state.'
      additionalProperties: false
      properties:
        revision: { $ref: '#/components/schemas/Int64', description: 'The revision of the snapshot. With SERVICE and INSTANCE, that of the service''s last change. With SERVICES, each part of a service has that of the service''s last change, and the last part has that of the registry; parts may be newer than the last one. With other scopes, that of the registry.' }
        instances: { type: array, items: { $ref: '#/components/schemas/Instance' }, description: 'Instances of one service, sorted by instance id. Each part is at most 1 MiB encoded.' }
        last: { type: boolean, description: 'Whether this is the last part.' }
        reset: { type: boolean, description: 'Whether the snapshot replaces deltas that were skipped, because the stream was slow or the node itself has loaded a snapshot.' }
        spec: { $ref: '#/components/schemas/ServiceSpec', description: 'The spec of the service; absent if there is none. It is in the last part, or with SERVICES in the last part of the service.' }
        service: { type: string, description: 'Only with SERVICES: the service of this part; empty in a last part without instances.' }
        names: { type: array, items: { type: string }, description: 'Only with SERVICE_NAMES: the names of the services, sorted.' }
        keys: { type: array, items: { $ref: '#/components/schemas/KeyValue' }, description: 'Only with KEY and KEYS: the keys, sorted.' }
    WatchDeltas:
      type: object
      description: 'Changes, in order.'
      additionalProperties: false
      properties:
        deltas: { type: array, items: { $ref: '#/components/schemas/WatchDelta' }, description: 'One or more changes. A client applies all changes of a revision at once: if more is set, the revision continues in the next delta.' }
    WatchChanges:
      type: object
      description: 'Changes, in order.'
      additionalProperties: false
      properties:
        revisions: { type: array, items: { $ref: '#/components/schemas/ChangedRevision' }, description: 'One or more revisions, in order.' }
    WatchProgress:
      type: object
      description: 'Everything up to a revision has been delivered. Sent in order with the deltas and changes.'
      additionalProperties: false
      properties:
        revision: { $ref: '#/components/schemas/Int64', description: 'The revision; never below the min_revision, or start_revision - 1, of the request.' }
    WatchFreshness:
      type: object
      description: 'Whether the node has contact with its leader.'
      additionalProperties: false
      properties:
        stale: { type: boolean, description: 'True if the node has not heard from a leader for two election timeouts. Its data may then be old.' }
    WatchCanceled:
      type: object
      description: 'The watch has ended.'
      additionalProperties: false
      properties:
        reason: { $ref: '#/components/schemas/ErrorReason', description: 'The reason; ERROR_REASON_UNSPECIFIED if the client has canceled the watch.' }
        message: { type: string, description: 'A message for people, in one line.' }
        compactRevision: { $ref: '#/components/schemas/Int64', description: 'With COMPACTED: the lowest revision at which a new watch may start. Earlier changes are no longer available.' }
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'With HISTORY_CHANGED and COMPACTED, contains the history and the revision with which the client can start again.' }
    KeyValue:
      type: object
      description: 'A key with its value.'
      additionalProperties: false
      properties:
        key: { type: string, description: '1 to 1,024 bytes of UTF-8 without control characters, else INVALID_KEY.' }
        value: { type: string, format: byte, description: 'Up to 512 KiB, else VALUE_TOO_LARGE.' }
        createRevision: { $ref: '#/components/schemas/Int64', description: 'The revision at which the key was created. It is a fencing token: if the key is deleted and created again, it is higher.' }
        modRevision: { $ref: '#/components/schemas/Int64', description: 'The revision of its last change.' }
        version: { $ref: '#/components/schemas/Int64', description: 'The number of changes since the key was created, from 1.' }
        leaseId: { $ref: '#/components/schemas/Int64', description: 'The lease with which the key ends; 0 if there is none.' }
    WatchDelta:
      type: object
      description: 'The changes of one revision, as far as they are watched. With SERVICES, those in one service.'
      additionalProperties: false
      properties:
        previousRevision: { $ref: '#/components/schemas/Int64', description: 'The revision of the previous delta in the same service; 0 if it is not known. If the client''s state of the service is older, it has missed a change and must start again. If the client already has the field revision, it ignores the delta.' }
        revision: { $ref: '#/components/schemas/Int64', description: 'The revision of these changes.' }
        upserts: { type: array, items: { $ref: '#/components/schemas/Instance' }, description: 'Complete instances that are new or changed, or that now match the filter.' }
        removes: { type: array, items: { $ref: '#/components/schemas/RemovedInstance' }, description: 'Instances that were removed, or that no longer match the filter.' }
        more: { type: boolean, description: 'Whether more of the same revision follows; the client applies all parts at once.' }
        spec: { $ref: '#/components/schemas/ServiceSpec', description: 'The service''s spec, if the revision changed it.' }
        specRemoved: { type: boolean, description: 'Whether the revision deleted the service''s spec.' }
        service: { type: string, description: 'Only with SERVICES: the service.' }
        namesAdded: { type: array, items: { type: string }, description: 'Only with SERVICE_NAMES: services that now have instances or a spec.' }
        namesRemoved: { type: array, items: { type: string }, description: 'Only with SERVICE_NAMES: services that no longer have instances or a spec.' }
        keysPut: { type: array, items: { $ref: '#/components/schemas/KeyValue' }, description: 'Only with KEY and KEYS: keys that are new or changed.' }
        keysDeleted: { type: array, items: { $ref: '#/components/schemas/DeletedKey' }, description: 'Only with KEY and KEYS: keys that were deleted.' }
    ChangedRevision:
      type: object
      description: 'The changes of one revision, as far as they are watched. If more is set, they continue in the next element.'
      additionalProperties: false
      properties:
        revision: { $ref: '#/components/schemas/Int64', description: 'The revision.' }
        wallMillis: { $ref: '#/components/schemas/Int64', description: 'The time of the revision by the cluster''s clock, in milliseconds since 1970.' }
        changes: { type: array, items: { $ref: '#/components/schemas/WatchedChange' }, description: 'In the order in which the command made them.' }
        more: { type: boolean, description: 'Whether the next element has further changes of the same revision. The client passes on all changes of a revision at once.' }
        caller: { type: string, description: 'The name of the caller: the role of its token, or the name in its certificate. Empty if it is not known, or if the cluster made the change by itself.' }
    RemovedInstance:
      type: object
      description: 'An instance that was removed.'
      additionalProperties: false
      properties:
        instanceId: { type: string, description: 'The id of the instance.' }
        incarnation: { $ref: '#/components/schemas/Int64', description: 'Its last incarnation.' }
        cause: { $ref: '#/components/schemas/RemoveCause', description: 'The reason for the removal.' }
    DeletedKey:
      type: object
      description: 'A key that was deleted.'
      additionalProperties: false
      properties:
        key: { type: string, description: 'The key.' }
        cause: { $ref: '#/components/schemas/DeleteCause', description: 'The reason for the removal.' }
        modRevision: { $ref: '#/components/schemas/Int64', description: 'The revision of its last change before the deletion.' }
    WatchedChange:
      type: object
      description: 'One change.'
      additionalProperties: false
      properties:
        upsert: { $ref: '#/components/schemas/Instance', description: 'The instance after the change.' }
        removal: { $ref: '#/components/schemas/InstanceRemoval', description: 'The instance that was removed, or that no longer matches the filter.' }
        specPut: { $ref: '#/components/schemas/ServiceSpec', description: 'The spec after the change.' }
        specRemoved: { $ref: '#/components/schemas/ServiceSpec', description: 'The service whose spec was deleted; only namespace and name are set.' }
        keyPut: { $ref: '#/components/schemas/KeyValue', description: 'The key after the change.' }
        keyDeleted: { $ref: '#/components/schemas/DeletedKey', description: 'The key that was deleted.' }
        previousInstance: { $ref: '#/components/schemas/Instance', description: 'With previous_values: the instance before the change; absent if it was not registered.' }
        previousSpec: { $ref: '#/components/schemas/ServiceSpec', description: 'With previous_values: the spec before the change; absent if there was none.' }
        previousKey: { $ref: '#/components/schemas/KeyValue', description: 'With previous_values: the key before the change; absent if there was none.' }
    InstanceRemoval:
      type: object
      description: 'An instance that was removed.'
      additionalProperties: false
      properties:
        key: { $ref: '#/components/schemas/InstanceKey', description: 'The key.' }
        incarnation: { $ref: '#/components/schemas/Int64', description: 'Its last incarnation.' }
        cause: { $ref: '#/components/schemas/RemoveCause', description: 'The reason for the removal.' }
    InstanceKey:
      type: object
      description: 'Names one instance.'
      additionalProperties: false
      properties:
        namespace: { type: string, description: 'Namespace; empty means "default".' }
        service: { type: string, description: 'Service name.' }
        instanceId: { type: string, description: 'Instance id within the service.' }
    CheckupResponse:
      type: object
      description: 'The state of the cluster as the responding node sees it.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Identifies the cluster, the history, the node and the revision.' }
        members: { type: array, items: { $ref: '#/components/schemas/CheckedMember' }, description: 'Sorted by node id.' }
        findings: { type: array, items: { $ref: '#/components/schemas/CheckupFinding' }, description: 'The findings, the most severe first.' }
    CheckedMember:
      type: object
      description: 'One member of the cluster, and its state.'
      additionalProperties: false
      properties:
        member: { $ref: '#/components/schemas/Member', description: 'The member.' }
        status: { $ref: '#/components/schemas/StatusResponse', description: 'The status of the member; absent if it did not respond in time.' }
    CheckupFinding:
      type: object
      description: 'The result of one check.'
      additionalProperties: false
      properties:
        severity: { $ref: '#/components/schemas/Severity', description: 'The severity of the finding.' }
        code: { type: string, description: 'The name of the fault, such as member-down; later versions may have others. With SEVERITY_OK, the fault was not found.' }
        found: { type: string, description: 'What was found: a sentence without a final period.' }
        advice: { type: string, description: 'What to do: a sentence without a final period; empty if there is nothing to do.' }
        memberAddress: { type: string, description: 'host:port where clients reach the affected member; empty if the finding is not about a single member.' }
    Member:
      type: object
      description: 'One member of the cluster.'
      additionalProperties: false
      properties:
        nodeId: { type: string, format: byte, description: '16 bytes: its identity, made with its data directory.' }
        peerAddress: { type: string, description: 'host:port where its peers reach it.' }
        clientAddress: { type: string, description: 'host:port where clients reach it.' }
        voter: { type: boolean, description: 'Whether it has a vote.' }
        leader: { type: boolean, description: 'Whether the responding node considers it the leader.' }
        leaving: { type: boolean, description: 'Whether the current change of members removes it; until then it has a vote.' }
        replaces: { type: string, format: byte, description: '16 bytes: the member that this learner will replace; empty if there is none.' }
        matchIndex: { $ref: '#/components/schemas/Int64', description: 'Highest log index known to be durable on it and equal to the leader''s; only the leader knows, 0 elsewhere.' }
    MembersResponse:
      type: object
      description: 'The members.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Identifies the cluster, the history, the node and the revision.' }
        members: { type: array, items: { $ref: '#/components/schemas/Member' }, description: 'Sorted by node id.' }
    StatusResponse:
      type: object
      description: 'The state of a node. applied_index, revision and digest belong together.'
      additionalProperties: false
      properties:
        header: { $ref: '#/components/schemas/ResponseHeader', description: 'Identifies the cluster, the history, the node and the revision.' }
        role: { $ref: '#/components/schemas/Role', description: 'The role of the node.' }
        term: { $ref: '#/components/schemas/Int64', description: 'Its current Raft term.' }
        leaderId: { type: string, format: byte, description: '16 bytes: the leader that the node knows; empty if there is none.' }
        commitIndex: { $ref: '#/components/schemas/Int64', description: 'Highest log index known to be committed.' }
        appliedIndex: { $ref: '#/components/schemas/Int64', description: 'Highest log index applied to the registry.' }
        lastIndex: { $ref: '#/components/schemas/Int64', description: 'Index of the last entry in the node''s log.' }
        stateDigest: { type: string, format: byte, description: '32 bytes: rolling digest over everything applied. Nodes at the same applied_index have the same digest.' }
        instances: { $ref: '#/components/schemas/Int64', description: 'The number of registered instances.' }
        leases: { $ref: '#/components/schemas/Int64', description: 'The number of leases.' }
        lagMillis: { $ref: '#/components/schemas/Int64', description: 'Milliseconds since the node last heard from a leader and had applied everything it then knew of; 0 on the leader itself, and the largest value if this has not happened since the node started.' }
        version: { type: string, description: 'Version of the software.' }
        featureLevel: { type: integer, minimum: 0, description: 'Feature level that the cluster has agreed on, as far as this node has applied its log.' }
        featureLevelSupported: { type: integer, minimum: 0, description: 'Highest feature level that the software knows.' }
        clockAheadMillis: { $ref: '#/components/schemas/Int64', description: 'How far the node''s wall clock is ahead of those of a majority of the members; negative when it is behind.' }
        health: { $ref: '#/components/schemas/NodeHealth', description: 'The state of the node''s machine and of its limits; absent from nodes of release 0.2.0 and before.' }
        heardIds: { type: array, items: { type: string, format: byte }, description: 'Node ids, 16 bytes each. On the leader: the other members that it has heard from within an election timeout. Empty on other nodes, and on nodes of release 0.2.0 and before.' }
    NodeHealth:
      type: object
      description: 'The state of a node''s machine and of its limits.'
      additionalProperties: false
      properties:
        startedMillis: { $ref: '#/components/schemas/Int64', description: 'When the node started, in milliseconds since 1970 by its own clock.' }
        diskFreeBytes: { $ref: '#/components/schemas/Int64', description: 'The free bytes on its disk.' }
        diskTotalBytes: { $ref: '#/components/schemas/Int64', description: 'The size of its disk in bytes.' }
        diskLowBytes: { $ref: '#/components/schemas/Int64', description: 'The number of free bytes below which the node, as the leader, refuses writes that add data (DISK_LOW).' }
        diskLow: { type: boolean, description: 'Whether the node''s disk is nearly full. If the node is the leader, it then refuses writes that add data (DISK_LOW).' }
        memoryLow: { type: boolean, description: 'Whether the node''s memory is nearly full. If the node is a voter, the leader then refuses writes that add data (MEMORY_LOW).' }
        forceMicros: { $ref: '#/components/schemas/Int64', description: 'The average time, in microseconds, to sync a batch of the log to the disk, for the latest batches.' }
        certificateEndMillis: { $ref: '#/components/schemas/Int64', description: 'When the first of its certificates expires, in milliseconds since 1970; 0 if it has none.' }
        certificateBad: { type: boolean, description: 'Whether a certificate has expired, will soon expire or will be refused by others, or the TLS files cannot be used.' }
        backupMillis: { $ref: '#/components/schemas/Int64', description: 'When a caller last received a complete snapshot from this node, in milliseconds since 1970; 0 if this has not happened since the node started.' }
        limits: { type: array, items: { $ref: '#/components/schemas/LimitUse' }, description: 'The limits that all callers share.' }
        forceAgeMillis: { $ref: '#/components/schemas/Int64', description: 'Milliseconds since the latest batch that forceMicros includes.' }
        httpUrl: { type: string, description: 'The URL of the node''s HTTP port; https if the port accepts TLS. If the port listens on all addresses, the host is that of the client address.' }
        replicatedClockAheadMillis: { $ref: '#/components/schemas/Int64', description: 'On the leader: how far the clock that stamps revisions is ahead of the clocks of a majority. 0 on other nodes.' }
        delays: { $ref: '#/components/schemas/NodeDelays', description: 'What delays the node; absent during its first 20 s.' }
        requests: { type: array, items: { $ref: '#/components/schemas/RequestSpeed' }, description: 'The speed of its writes and lookups.' }
    NodeDelays:
      type: object
      description: 'What delays a node: medians of the last 20 s.'
      additionalProperties: false
      properties:
        diskMillis: { type: integer, minimum: 0, description: 'The time to sync the log to the disk; 0 if the node rarely writes.' }
        processorPercent: { type: integer, minimum: 0, description: 'The share of the time in which the node waits for a processor.' }
        collectorPercent: { type: integer, minimum: 0, description: 'The share of the time in pauses of the garbage collector.' }
        networkMillis: { type: integer, minimum: 0, description: 'On the leader: the recent round-trip time to a majority. 0 on other nodes.' }
        queuePercent: { type: integer, minimum: 0, description: 'The share of its ready time that the Raft thread spends in the queue for a processor; 0 if unknown.' }
    RequestSpeed:
      type: object
      description: 'The successful requests of one kind at a node, in the last five minutes.'
      additionalProperties: false
      properties:
        kind: { type: string, description: 'write or lookup; later versions may have others. Only linearizable lookups count.' }
        requests: { $ref: '#/components/schemas/Int64', description: 'The number of requests.' }
        slowRequests: { $ref: '#/components/schemas/Int64', description: 'The number of those that took more than 500 ms.' }
        slowSeconds: { type: integer, minimum: 0, description: 'The number of seconds in which a slow request ended.' }
        slowAgeSeconds: { type: integer, minimum: 0, description: 'Seconds since the last slow request; 0 if there was none.' }
    LimitUse:
      type: object
      description: 'A limit and its current use.'
      additionalProperties: false
      properties:
        name: { type: string, description: 'The name of the limit: connections, http-connections, watches or session-bytes; later versions may have others.' }
        used: { $ref: '#/components/schemas/Int64', description: 'The current use.' }
        max: { $ref: '#/components/schemas/Int64', description: 'The limit.' }
    DeleteCause:
      type: string
      description: 'Why a key was deleted.'
      enum:
        - DELETE_CAUSE_UNSPECIFIED
        - DELETE_CAUSE_DELETED
        - DELETE_CAUSE_LEASE_ENDED
    ErrorReason:
      type: string
      description: 'Why a request failed. Over gRPC, it is sent as google.rpc.ErrorInfo with the domain "rollcall.dev" and the name of the constant as the reason; docs/errors.md has the table.'
      enum:
        - ERROR_REASON_UNSPECIFIED
        - INVALID_NAME
        - ENDPOINT_REQUIRED
        - TOO_MANY_ENDPOINTS
        - INVALID_ENDPOINT
        - METADATA_TOO_LARGE
        - INVALID_TAGS
        - INVALID_WEIGHT
        - TTL_OUT_OF_RANGE
        - RECORD_TOO_LARGE
        - INVALID_REQUEST
        - INSTANCE_NOT_FOUND
        - LEASE_NOT_FOUND
        - STALE_INCARNATION
        - REQUEST_TOO_OLD
        - SESSION_EXPIRED
        - LEASE_FULL
        - OVERLOADED
        - NO_QUORUM
        - OUTCOME_UNKNOWN
        - NOT_READY
        - COMPACTED
        - HISTORY_CHANGED
        - NOT_SUPPORTED
        - TOO_FAR_BEHIND
        - MEMBER_NOT_FOUND
        - MEMBER_UNREACHABLE
        - MEMBER_NOT_WAITING
        - CHANGE_UNDER_WAY
        - INVALID_CHANGE
        - DISK_LOW
        - INVALID_FILTER
        - REVISION_MISMATCH
        - SPEC_NOT_FOUND
        - SUBSET_NOT_FOUND
        - REQUEST_TOO_LARGE
        - FEATURE_LEVEL_TOO_LOW
        - FEATURE_LEVEL_UNSUPPORTED
        - INVALID_KEY
        - VALUE_TOO_LARGE
        - KEY_NOT_FOUND
        - TOO_MANY_KEYS
        - TOO_MANY_WATCHES
        - MEMORY_LOW
        - UNAUTHENTICATED
        - NOT_PERMITTED
        - NAMESPACE_FULL
        - HOST_IN_USE
    CheckStatus:
      type: string
      description: 'The result of a check.'
      enum:
        - CHECK_STATUS_UNSPECIFIED
        - CHECK_STATUS_PASSING
        - CHECK_STATUS_WARNING
        - CHECK_STATUS_CRITICAL
    Lifecycle:
      type: string
      description: 'The lifecycle of an instance.'
      enum:
        - LIFECYCLE_UNSPECIFIED
        - LIFECYCLE_ACTIVE
        - LIFECYCLE_DRAINING
        - LIFECYCLE_TERMINATING
    LoadBalancing:
      type: string
      description: 'How to choose among the instances of a service.'
      enum:
        - LOAD_BALANCING_UNSPECIFIED
        - LOAD_BALANCING_ROUND_ROBIN
        - LOAD_BALANCING_RANDOM
        - LOAD_BALANCING_POWER_OF_TWO
        - LOAD_BALANCING_LEAST_REQUEST
        - LOAD_BALANCING_RING_HASH
    RemoveCause:
      type: string
      description: 'Why an instance was removed.'
      enum:
        - REMOVE_CAUSE_UNSPECIFIED
        - REMOVE_CAUSE_DEREGISTERED
        - REMOVE_CAUSE_EXPIRED
        - REMOVE_CAUSE_FILTERED
    Role:
      type: string
      description: 'The role of a node in the cluster.'
      enum:
        - ROLE_UNSPECIFIED
        - ROLE_FOLLOWER
        - ROLE_PRE_CANDIDATE
        - ROLE_CANDIDATE
        - ROLE_LEADER
        - ROLE_LEARNER
    Severity:
      type: string
      description: 'The severity of a finding.'
      enum:
        - SEVERITY_UNSPECIFIED
        - SEVERITY_OK
        - SEVERITY_NOTE
        - SEVERITY_WARNING
        - SEVERITY_PROBLEM
    Status:
      type: string
      description: 'What an instance reports about itself.'
      enum:
        - STATUS_UNSPECIFIED
        - STATUS_UP
        - STATUS_STARTING
        - STATUS_DOWN
        - STATUS_OUT_OF_SERVICE
    StatusCause:
      type: string
      description: 'Where an effective status comes from.'
      enum:
        - STATUS_CAUSE_UNSPECIFIED
        - STATUS_CAUSE_REPORTED
        - STATUS_CAUSE_OVERRIDE
        - STATUS_CAUSE_DRAINING
        - STATUS_CAUSE_TERMINATING
        - STATUS_CAUSE_SUSPECT
