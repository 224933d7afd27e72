# What RandomDefinition draws from. Any change makes other stories, which must be recorded again.
fields:
  a:
    schemas:
    - &text {type: string}
    - {type: string, default: d}
    - {type: string, nullable: true}
    - {type: string, nullable: true, default: e}
    - {type: string, enum: [u, w]}
    values: [u, w, u, w, z]
  i:
    schemas:
    - {type: integer}
    - {type: integer, default: 2}
    - {type: integer, default: 1}
    - {type: integer, maximum: 2}
    - {type: number}
    - {x-kubernetes-int-or-string: true}
    - *text
    values: [0, 1, 2, 3]
  colour:
    schemas:
    - *text
    - {type: string, default: blue}
    - {type: string, default: red}
    - {type: string, nullable: true}
    values: [blue, red]
  m:
    schemas:
    - {type: object, additionalProperties: *text}
    - {type: object, additionalProperties: *text, x-kubernetes-map-type: atomic}
    - {type: object, additionalProperties: *text, default: {p: d}}
    - {type: object, additionalProperties: {type: string, default: d}, nullable: true}
    values: [{p: u}, {p: w}, {q: u}, {p: u, q: w}, {q: w, r: u}, {}, {p: null}]
  o:
    schemas:
    - {type: object, properties: {p: *text, q: *text}}
    - {type: object, properties: {p: *text, q: *text}, x-kubernetes-map-type: atomic}
    - {type: object, properties: {p: *text}}
    - {type: object, properties: {p: *text, q: {type: string, default: d}}, default: {}}
    - {type: object, properties: {p: *text, q: *text}, required: [p], nullable: true}
    - {type: object, properties: {p: *text}, x-kubernetes-preserve-unknown-fields: true}
    - {type: object, properties: {p: *text}, x-kubernetes-validations: [{rule: self == oldSelf}]}
    values: [{p: u}, {p: w}, {p: u}, {q: u}, {p: u, q: w}, {}]
  l:
    schemas:
    - type: array
      items: &item {type: object, required: [k], properties: {k: *text, p: {type: integer}, v: *text}}
    - {type: array, items: *item, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k]}
    - type: array
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [k, p]
      items: {type: object, required: [k], properties: {k: *text, p: {type: integer, default: 1}, v: *text}}
    - type: array
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [k]
      items: {type: object, required: [k], x-kubernetes-map-type: atomic, properties: {k: *text, p: {type: integer}, v: *text}}
    - type: array
      items: {type: object, properties: {k: *text, v: {type: string, default: d}}}
    values:
    - [{k: a}]
    - [{k: a, v: u}]
    - [{k: b, v: w}, {k: a, v: w}]
    - [{k: c, p: 2}, {k: b}]
    - [{k: a, p: 1}, {k: a, p: 2, v: u}]
    - [{k: b, v: u}]
    - []
  s:
    schemas:
    - {type: array, items: *text}
    - {type: array, items: *text, x-kubernetes-list-type: set}
    - {type: array, items: *text, x-kubernetes-list-type: set, default: [d]}
    - {type: array, items: {type: string, default: d}}
    values: [[u], [w], [w, u], [u, z], [z, w], [z], [u, u], [], [u, null]]
  f:
    schemas:
    - {type: object, x-kubernetes-preserve-unknown-fields: true}
    - {x-kubernetes-preserve-unknown-fields: true}
    - {type: object, x-kubernetes-preserve-unknown-fields: true, x-kubernetes-map-type: atomic}
    - {type: object, properties: {db: {type: object, properties: {p: *text, q: *text}}}}
    values: [{db: {p: u}}, {db: {q: w}}, {db: {p: w}, e: [1]}, {db: null}, {db: {}}, {e: 1.5}, {}]
statuses:
- {type: object, properties: {phase: *text}}
- {type: object, properties: {phase: {type: string, default: new}}, default: {}}
- {type: object, x-kubernetes-preserve-unknown-fields: true}
refused:
- {type: string, default: 1}
- {type: object, properties: {p: *text}, default: {q: u}}
- {type: array, items: {type: object, properties: {p: *text}}, default: [{q: u}]}
- {type: string, default: u, x-kubernetes-validations: [{rule: self.size() > 1}]}
- {type: integer, default: 1, x-kubernetes-validations: [{rule: self > oldSelf}]}
columns:
- .spec.a
- .spec.i
- .spec.m
- .spec.l
- .spec.f.e
- .spec..k
- .spec.l..v
- .spec.l[-1:].k
- .spec.l[-1].k
- .spec.l[0:2].k
- .spec.l[1,0].k
- .spec.l[*].v
- .spec.l[?(@.k!="a")].k
- .spec.l[?(@.p>1)].k
- .spec.l[?(@.p=="1")].k
- .spec.l[?(@.v)].k
- .spec.s[?(@ >= 'w')]
- .spec.s[1::2]
- .spec['o']['q','p']
- .spec.l[
