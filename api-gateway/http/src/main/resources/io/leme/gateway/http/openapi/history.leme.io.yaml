# The OpenAPI schemas of the group, by kind, as a CustomResourceDefinition would have them.
Moment:
  type: object
  description: A revision of the store. Its name is now, oldest, a revision, or a time in RFC 3339.
  properties:
    revision: &revision {type: string, description: "A revision of the store, like a resourceVersion."}
    time: &time {type: string, format: date-time, description: "When the revision was written; absent if that is not known."}
    oldest:
      type: object
      description: The first moment of the history.
      properties: &when {revision: *revision, time: *time}
    oldestWithTime: {type: object, description: The first moment that has a time., properties: *when}
    serverTime: {type: string, format: date-time, description: What the clock of the gateway shows.}

Change:
  type: object
  description: >-
    One write of one object. Its name is the revision and the position within it. A list has the newest first, and
    takes the field selectors object.group, object.resource, object.namespace, object.name, since, until and heartbeat.
  properties:
    revision: *revision
    time: *time
    type: &type {type: string, enum: [Added, Modified, Deleted], description: What has happened to the object.}
    object: &object
      type: object
      description: The object that has changed.
      properties:
        apiVersion: &text {type: string}
        kind: *text
        group: *text
        resource: *text
        namespace: *text
        name: *text
        uid: *text
    author:
      type: object
      description: Who has made the change.
      properties:
        user: {type: string, description: The user of the request.}
        impersonator: {type: string, description: Who has sent the request as that user.}
        client: {type: string, description: "The first word of the user agent, or the name of a controller."}
        verb: {type: string, description: "The verb, as in authorization."}
        auditID: {type: string, description: The ID of the request in the audit log.}
        storeUser: {type: string, description: The writer as the store has authenticated it.}
    heartbeat: {type: boolean, description: "Whether the change only renews a lease, confirms a node or counts an event again."}
    differences: &differences
      type: array
      description: The fields that a modification has changed. Long values are cut, and those of secrets are masked.
      items:
        type: object
        properties:
          path: *text
          before: {x-kubernetes-preserve-unknown-fields: true, description: Absent if the field was added.}
          after: {x-kubernetes-preserve-unknown-fields: true, description: Absent if the field was removed.}
    omitted: &omitted {type: integer, description: The number of differences that did not fit.}
    unreadable: &unreadable {type: string, description: Present if a value can't be decrypted or decoded.}
    before: {type: object, x-kubernetes-preserve-unknown-fields: true, description: The whole object before the change; not in lists.}
    after: {type: object, x-kubernetes-preserve-unknown-fields: true, description: The whole object after the change; not in lists.}

Comparison:
  type: object
  description: The net changes between two moments. Like a review, it is answered and not stored.
  properties:
    spec:
      type: object
      description: The moments, and which objects are compared.
      required: [from]
      properties:
        from: {type: string, description: The name of a moment.}
        to: {type: string, description: The name of a moment; now by default.}
        group: {type: string, description: "Beside a resource, empty for the core group."}
        resource: {type: string, description: The plural.}
        namespace: *text
        name: *text
    status:
      type: object
      description: The answer.
      properties:
        from: {type: object, properties: *when}
        to: {type: object, properties: *when}
        items:
          type: array
          description: The objects that differ.
          items:
            type: object
            properties: {type: *type, object: *object, differences: *differences, omitted: *omitted, unreadable: *unreadable}
        heartbeats: {type: integer, description: The number of objects that differ only by a heartbeat.}
        truncated: {type: boolean, description: Whether there are more changes than one request may read or return.}

Store:
  type: object
  description: A store of the gateway. The subresource top shows its request rate and size by prefix and client.
  properties:
    time: {type: string, format: date-time, description: When the gateway read the counters.}
    revision: *revision
    leader: {type: string, description: The ID of the member that leads.}
    sizeBytes: &size {type: integer, description: The size of a member's state on disk.}
    quotaBytes: {type: integer, description: The size at which the store refuses writes; 0 if it reports none.}
    members:
      type: array
      items:
        type: object
        properties:
          id: *text
          name: *text
          clientURLs: &texts {type: array, items: *text}
          learner: {type: boolean}
          status:
            type: object
            description: Absent if the member does not answer.
            properties:
              version: *text
              revision: *revision
              term: &count {type: integer}
              appliedIndex: *count
              sizeBytes: *size
              usedBytes: *count
              errors: *texts
    errors: {type: array, items: *text, description: What did not answer.}
    follow:
      type: object
      description: Present if the store follows another cluster, or has taken over from one.
      properties:
        phase: {type: string, description: "IMPORTING, FOLLOWING, PROMOTING or PROMOTED."}
        sourceEndpoints: *texts
        sourceRevision: *revision
        lagSeconds: {type: number, description: How long a revision of the source takes to arrive.}
        problem: {type: string, description: Why the store makes no progress.}
        warning: {type: string, description: Present while the store is behind its source.}
    recent:
      type: array
      description: With the parameter recent=true, earlier values of revision or calls, each with its time.
      items: {type: object, x-kubernetes-preserve-unknown-fields: true}
    calls:
      type: object
      description: Counts the calls of this gateway to the store.
      properties:
        since: {type: string, format: date-time}
        bucketSeconds: {type: array, items: {type: number}, description: The upper bounds of the buckets.}
        reads: &calls
          type: object
          properties:
            count: *count
            failed: *count
            seconds: {type: number}
            buckets: {type: array, items: *count, description: "Cumulative, as in Prometheus."}
        writes: *calls
