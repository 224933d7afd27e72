openapi: 3.0.3
info:
  title: Leme keys
  version: v1
  description: >-
    The keys of a namespace. Keys and values are any bytes. In JSON they are text if they are UTF-8,
    and otherwise base64 in a field whose name ends with Base64. An unknown parameter is an error.
security:
  - bearer: []
paths:
  /kv/{namespace}/{key}:
    description: The key may contain slashes. /kv/{namespace}/?key=KEY is the same resource.
    parameters:
      - $ref: '#/components/parameters/namespace'
      - {name: key, in: path, required: true, schema: {type: string}}
      - $ref: '#/components/parameters/timeout'
    get:
      operationId: getKey
      summary: Reads the value of a key, or watches it.
      parameters:
        - $ref: '#/components/parameters/revision'
        - $ref: '#/components/parameters/ifMatch'
        - $ref: '#/components/parameters/ifNoneMatch'
        - $ref: '#/components/parameters/watch'
        - $ref: '#/components/parameters/from'
        - $ref: '#/components/parameters/previous'
        - $ref: '#/components/parameters/progress'
        - $ref: '#/components/parameters/lastEventId'
      responses:
        '200':
          description: The value, or the events of a watch.
          headers:
            ETag: {description: The revision of the key's last change., schema: {type: string}}
            Leme-Revision: {description: The revision of the store., schema: {type: integer}}
            Leme-Lease: {description: 'The lease of the key, if it has one.', schema: {type: string}}
          content:
            application/octet-stream: {schema: {type: string, format: binary}}
            application/x-ndjson: {schema: {$ref: '#/components/schemas/Event'}}
            text/event-stream: {schema: {type: string}}
        '304': {description: The key still has the revision of If-None-Match.}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: putKey
      summary: Writes a key. 412 means that a condition has failed.
      parameters:
        - $ref: '#/components/parameters/ttl'
        - $ref: '#/components/parameters/lease'
        - $ref: '#/components/parameters/ifMatch'
        - $ref: '#/components/parameters/ifNoneMatch'
      requestBody: {$ref: '#/components/requestBodies/Value'}
      responses:
        '200':
          description: The key is written.
          headers:
            ETag: {description: The revision of the write., schema: {type: string}}
          content:
            application/json:
              schema:
                type: object
                required: [revision]
                properties:
                  revision: {type: integer, format: int64}
                  lease: {type: string}
                  ttl: {type: integer, format: int64, description: The seconds that were granted.}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteKey
      summary: Deletes a key, if it exists.
      parameters:
        - $ref: '#/components/parameters/ifMatch'
        - $ref: '#/components/parameters/ifNoneMatch'
      responses:
        '200': {$ref: '#/components/responses/Deleted'}
        default: {$ref: '#/components/responses/Error'}
  /kv/{namespace}/:
    parameters:
      - $ref: '#/components/parameters/namespace'
      - $ref: '#/components/parameters/timeout'
    get:
      operationId: listKeys
      summary: Lists keys in the order of their bytes, or watches them.
      parameters:
        - {name: prefix, in: query, description: Selects the keys that begin with it., schema: {type: string}}
        - {name: limit, in: query, description: The most keys of a page., schema: {type: integer, minimum: 0}}
        - {name: continue, in: query, description: From the page before. All pages have one revision., schema: {type: string}}
        - {name: keysOnly, in: query, description: Leaves out the values., schema: {type: boolean}}
        - $ref: '#/components/parameters/revision'
        - $ref: '#/components/parameters/watch'
        - $ref: '#/components/parameters/from'
        - $ref: '#/components/parameters/previous'
        - $ref: '#/components/parameters/progress'
        - $ref: '#/components/parameters/lastEventId'
      responses:
        '200':
          description: A page, or the events of a watch.
          content:
            application/json:
              schema:
                type: object
                required: [revision, items]
                properties:
                  revision: {type: integer, format: int64}
                  continue: {type: string, description: Absent on the last page.}
                  items: {type: array, items: {$ref: '#/components/schemas/KeyValue'}}
            application/x-ndjson: {schema: {$ref: '#/components/schemas/Event'}}
            text/event-stream: {schema: {type: string}}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: deleteKeys
      summary: Deletes all keys with a prefix, in one revision.
      parameters:
        - {name: prefix, in: query, description: Selects the keys that begin with it., schema: {type: string}}
        - {name: all, in: query, description: Needed instead of an empty prefix., schema: {type: boolean}}
      responses:
        '200': {$ref: '#/components/responses/Deleted'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: restoreKeys
      summary: Copies one page of the keys that a namespace of this name had, unless they exist.
      parameters:
        - {name: restore, in: query, required: true, description: The revision to copy from., schema: {type: integer, minimum: 1}}
        - {name: continue, in: query, description: From the page before., schema: {type: string}}
      responses:
        '200':
          description: The page is written.
          content:
            application/json:
              schema:
                type: object
                required: [restored, kept]
                properties:
                  restored: {type: integer, format: int64}
                  kept: {type: integer, format: int64, description: The keys that existed already.}
                  continue: {type: string, description: Absent after the last page.}
        default: {$ref: '#/components/responses/Error'}
  /txn/{namespace}:
    parameters:
      - $ref: '#/components/parameters/namespace'
      - $ref: '#/components/parameters/timeout'
    post:
      operationId: runTransaction
      summary: Runs `then` if all conditions hold, and otherwise `else`, in one revision.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                if: {type: array, items: {$ref: '#/components/schemas/Condition'}}
                then: {type: array, items: {$ref: '#/components/schemas/Operation'}}
                else: {type: array, items: {$ref: '#/components/schemas/Operation'}}
      responses:
        '200':
          description: One of the branches has run.
          content:
            application/json:
              schema:
                type: object
                required: [succeeded, revision, results]
                properties:
                  succeeded: {type: boolean}
                  revision: {type: integer, format: int64}
                  results:
                    type: array
                    description: One for each operation that has run; that of a put is empty.
                    items:
                      type: object
                      properties:
                        items: {type: array, items: {$ref: '#/components/schemas/KeyValue'}}
                        deleted: {type: integer, format: int64}
        default: {$ref: '#/components/responses/Error'}
  /leases/{namespace}:
    parameters:
      - $ref: '#/components/parameters/namespace'
      - $ref: '#/components/parameters/timeout'
    post:
      operationId: grantLease
      summary: Grants a lease. The parameter ttl is required.
      parameters:
        - $ref: '#/components/parameters/ttl'
      responses:
        '200': {$ref: '#/components/responses/Lease'}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: listLeases
      summary: Lists the IDs of the namespace's leases.
      responses:
        '200':
          description: The leases.
          content:
            application/json:
              schema:
                type: object
                properties:
                  items: {type: array, items: {$ref: '#/components/schemas/Lease'}}
        default: {$ref: '#/components/responses/Error'}
  /leases/{namespace}/{id}:
    parameters:
      - $ref: '#/components/parameters/namespace'
      - {name: id, in: path, required: true, schema: {type: string, pattern: '^[0-9a-fA-F]{1,16}$'}}
      - $ref: '#/components/parameters/timeout'
    get:
      operationId: getLease
      summary: Reads the remaining time of a lease, and its keys.
      responses:
        '200': {$ref: '#/components/responses/Lease'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: renewLease
      summary: Renews a lease. 404 means that it has ended.
      responses:
        '200': {$ref: '#/components/responses/Lease'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: revokeLease
      summary: Revokes a lease, and deletes its keys.
      responses:
        '200': {$ref: '#/components/responses/Revision'}
        default: {$ref: '#/components/responses/Error'}
  /locks/{namespace}/{name}:
    parameters:
      - $ref: '#/components/parameters/namespace'
      - {name: name, in: path, required: true, schema: {type: string}}
      - $ref: '#/components/parameters/timeout'
    post:
      operationId: acquireLock
      summary: Takes a lock with a lease, or with a new one for ttl. 409 means that another holds it.
      parameters:
        - $ref: '#/components/parameters/ttl'
        - $ref: '#/components/parameters/lease'
        - {name: wait, in: query, description: 'How long to wait in the queue, such as 30s.', schema: {type: string}}
      requestBody: {$ref: '#/components/requestBodies/Value'}
      responses:
        '200': {$ref: '#/components/responses/Lock'}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: getLock
      summary: Reads who holds a lock.
      responses:
        '200': {$ref: '#/components/responses/Lock'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: releaseLock
      summary: Releases the lock of a lease. The parameter lease is required.
      parameters:
        - $ref: '#/components/parameters/lease'
      responses:
        '200': {$ref: '#/components/responses/Revision'}
        default: {$ref: '#/components/responses/Error'}
components:
  securitySchemes:
    bearer: {type: http, scheme: bearer, description: A client certificate works too.}
  parameters:
    namespace: {name: namespace, in: path, required: true, schema: {type: string}}
    timeout: {name: timeout, in: query, description: Limits a request that neither watches nor locks., schema: {type: string}}
    revision: {name: revision, in: query, description: Reads the past. 410 means that it is compacted., schema: {type: integer, format: int64, minimum: 0}}
    ttl: {name: ttl, in: query, description: 'The time to live of a new lease, such as 10s.', schema: {type: string}}
    lease: {name: lease, in: query, description: The hexadecimal ID of a lease., schema: {type: string}}
    watch: {name: watch, in: query, description: 'Streams the changes: as lines of JSON, or as server-sent events if these are accepted.', schema: {type: boolean}}
    from: {name: from, in: query, description: The first revision of a watch; by default the next one., schema: {type: integer, format: int64, minimum: 0}}
    previous: {name: previous, in: query, description: Adds the replaced version to each event., schema: {type: boolean}}
    progress: {name: progress, in: query, description: Adds an event PROGRESS every 15 seconds., schema: {type: boolean}}
    lastEventId: {name: Last-Event-ID, in: header, description: Resumes a watch after this event; counts instead of from., schema: {type: string}}
    ifMatch: {name: If-Match, in: header, description: 'Revisions such as "7", or * for a key that exists.', schema: {type: string}}
    ifNoneMatch: {name: If-None-Match, in: header, description: 'Revisions, or * for a key that does not exist.', schema: {type: string}}
  requestBodies:
    Value:
      content:
        application/octet-stream: {schema: {type: string, format: binary}}
  responses:
    Error:
      description: A Status of Kubernetes. After 504, a write may have been applied.
      content:
        application/json:
          schema:
            type: object
            properties:
              kind: {type: string, enum: [Status]}
              code: {type: integer}
              reason: {type: string}
              message: {type: string}
    Revision:
      description: Done.
      content:
        application/json:
          schema: {type: object, properties: {revision: {type: integer, format: int64}}}
    Deleted:
      description: The keys are deleted.
      content:
        application/json:
          schema:
            type: object
            properties:
              revision: {type: integer, format: int64}
              deleted: {type: integer, format: int64}
    Lease:
      description: The lease.
      content:
        application/json: {schema: {$ref: '#/components/schemas/Lease'}}
    Lock:
      description: The holder of the lock.
      content:
        application/json:
          schema:
            type: object
            required: [token]
            properties:
              key: {type: string, description: 'Exists while the lock is held, with the token as its createRevision.'}
              keyBase64: {type: string, format: byte}
              token: {type: integer, format: int64, description: The fencing token; each holder has a greater one.}
              lease: {type: string}
              ttl: {type: integer, format: int64}
              value: {type: string}
              valueBase64: {type: string, format: byte}
  schemas:
    KeyValue:
      type: object
      properties:
        key: {type: string}
        keyBase64: {type: string, format: byte}
        value: {type: string}
        valueBase64: {type: string, format: byte}
        createRevision: {type: integer, format: int64}
        modRevision: {type: integer, format: int64}
        version: {type: integer, format: int64}
        lease: {type: string}
    Event:
      description: One line of a watch. ERROR is the last.
      allOf:
        - $ref: '#/components/schemas/KeyValue'
        - type: object
          required: [type]
          properties:
            type: {type: string, enum: [PUT, DELETE, PROGRESS, ERROR]}
            revision: {type: integer, format: int64}
            previous: {$ref: '#/components/schemas/KeyValue'}
            status: {type: object}
    Lease:
      type: object
      required: [lease]
      properties:
        lease: {type: string}
        ttl: {type: integer, format: int64, description: The seconds that were granted.}
        remaining: {type: integer, format: int64}
        items: {type: array, items: {$ref: '#/components/schemas/KeyValue'}}
    Condition:
      type: object
      description: Compares one property of a key. A key that does not exist has 0 for all but its value.
      additionalProperties: false
      properties:
        key: {type: string}
        keyBase64: {type: string, format: byte}
        is: {type: string, enum: ['=', '!=', '<', '>'], default: '='}
        value: {type: string}
        valueBase64: {type: string, format: byte}
        modRevision: {type: integer, format: int64}
        createRevision: {type: integer, format: int64}
        version: {type: integer, format: int64}
        lease: {type: string}
    Operation:
      type: object
      minProperties: 1
      maxProperties: 1
      additionalProperties: false
      properties:
        put:
          type: object
          additionalProperties: false
          properties:
            key: {type: string}
            keyBase64: {type: string, format: byte}
            value: {type: string}
            valueBase64: {type: string, format: byte}
            lease: {type: string}
        get: {$ref: '#/components/schemas/Keys'}
        delete: {$ref: '#/components/schemas/Keys'}
    Keys:
      type: object
      minProperties: 1
      maxProperties: 1
      additionalProperties: false
      properties:
        key: {type: string}
        keyBase64: {type: string, format: byte}
        prefix: {type: string}
        prefixBase64: {type: string, format: byte}
        all: {type: boolean, enum: [true], description: A deletion needs it instead of an empty prefix.}
