# The leaves of the random schemas of custom resources. Kubernetes must accept the `valid` values, because they also serve as
# defaults. `odd` values are near a limit, on either side of it.
# The plain ones are also the items of sets, whose integers Kubernetes rounds to 53 bits in managedFields.
plain:
- {schema: {type: string}, valid: [a, b, ""], odd: ["<é😀>", "1"]}
- {schema: {type: boolean}, valid: [true, false], odd: ["true", 0]}
- {schema: {type: integer}, valid: [0, 1, -7], odd: [2.0, 1.5, 9007199254740991, 9223372036854775808, 1.0e+30]}
- {schema: {type: number}, valid: [0, 1.5, 2], odd: [3.0, 1.0e+30, 1.0e-7, 9223372036854775808]}
- {schema: {x-kubernetes-int-or-string: true}, valid: [1, a, 50%], odd: [1.5, 4294967296, 9223372036854775808]}
limited:
- {schema: {type: integer, format: int64}, valid: [1, 9223372036854775807], odd: [9223372036854775808, -1.0e+19, 1.0e+3]}
- {schema: {type: integer, format: int32}, valid: [1, 2147483647], odd: [2147483648, -2147483649, 1.5]}
- {schema: {type: integer, minimum: 1, maximum: 9, exclusiveMaximum: true}, valid: [1, 8], odd: [0, 9, 10]}
- {schema: {type: integer, multipleOf: 3}, valid: [0, 3, -6], odd: [1, 4.5]}
- {schema: {type: number, minimum: 0, exclusiveMinimum: true, maximum: 2.5}, valid: [0.1, 2.5, 1], odd: [0, 2.6, 3]}
- {schema: {type: string, enum: [a, b]}, valid: [a, b], odd: [A, ""]}
- {schema: {type: string, minLength: 2, maxLength: 3}, valid: [ab, "é😀é"], odd: ["😀", abcd]}
- {schema: {type: string, maxLength: 3, pattern: "^[a-z]+$"}, valid: [a, abc], odd: [A, ABCD, "a\n"]}
- {schema: {type: string, not: {enum: [c]}}, valid: [a, b], odd: [c]}
- {schema: {type: string, allOf: [{minLength: 1}, {pattern: a}]}, valid: [a, ba], odd: ["", b]}
- schema: {x-kubernetes-int-or-string: true, anyOf: [{type: integer}, {type: string}], pattern: "^[0-9]+(Mi)?$"}
  valid: [1, 5Mi]
  odd: [a, 0.5]
- schema: {type: object, properties: {a: {type: string}, b: {type: string}}, oneOf: [{required: [a]}, {required: [b]}]}
  valid: [{a: x}, {b: x}]
  odd: [{}, {a: x, b: x}, {a: null, b: x}]
- schema: {type: object, minProperties: 1, additionalProperties: {type: string}}
  valid: [{a: x}, {a.b/c: x, b: z}]
  odd: [{}, {a: null}]
formats:
- schema: {type: string, format: date-time}
  valid: ["2020-01-02T03:04:05Z", "2020-01-02T03:04:05.123+02:00"]
  odd: ["2020-01-02t03:04:05z", "2020-01-02T03:04Z", "2020-02-30T03:04:05Z", "2020-01-02T24:00:00Z", "2020-01-02T03:04:05", ""]
- {schema: {type: string, format: date}, valid: ["2020-02-29", "1999-12-31"], odd: ["2021-02-29", "2020-1-2", "+12020-01-02"]}
- {schema: {type: string, format: duration}, valid: [1h30m, 7d, 2 weeks], odd: ["0", "5", 1y, -1.5s, P1D, ""]}
- {schema: {type: string, format: byte}, valid: [YQ==, YWJj], odd: [YQ, "", "a-_b", "YQ==\n"]}
- {schema: {type: string, format: uri}, valid: ["https://example.com/a", /a], odd: [a, "", "a:b", "http://a b/"]}
- {schema: {type: string, format: email}, valid: [a@example.com, a.b@c], odd: ["A <a@example.com>", a@, a..b@c, "a,b@c", '"a b"@c']}
- {schema: {type: string, format: hostname}, valid: [a, a-b.example.com], odd: [é.example, a.b, 192.0.2.1, a_b, ab-c, a-, example.com.]}
- {schema: {type: string, format: ipv4}, valid: [192.0.2.1, 0.0.0.0], odd: [192.0.2, "::1", "::ffff:192.0.2.1", 192.0.2.256]}
- {schema: {type: string, format: ipv6}, valid: ["2001:db8::1", "::"], odd: [192.0.2.1, "::ffff:192.0.2.1", "fe80::1%a"]}
- {schema: {type: string, format: cidr}, valid: [192.0.2.0/24, "2001:db8::/32"], odd: [192.0.2.1/24, 192.0.2.0/33, 192.0.2.0]}
- schema: {type: string, format: mac}
  valid: ["02:00:00:00:00:0a", 02-00-00-00-00-0A]
  odd: [0200.0000.000a, "02:00-00:00:00:0a", "02:00:00:00:00:00:0a"]
- schema: {type: string, format: uuid4}
  valid: [AAAAAAAA-AAAA-4AAA-8AAA-AAAAAAAAAAAA, aaaaaaaaaaaa4aaa9aaaaaaaaaaaaaaa]
  odd: [AAAAAAAA-AAAA-3AAA-8AAA-AAAAAAAAAAAA, AAAAAAAA-AAAA-4AAA-CAAA-AAAAAAAAAAAA]
- {schema: {type: string, format: hexcolor}, valid: ["#fff", A0B0C0], odd: ["#ffff", red]}
- {schema: {type: string, format: rgbcolor}, valid: ["rgb(0,10,255)", "rgb( 1, 2, 3 )"], odd: ["rgb(0,0,256)", "rgb(01,0,0)"]}
- {schema: {type: string, format: isbn}, valid: ["0321751043", 978-0321751041], odd: ["0321751044", "9780321751042", 080442957X]}
- {schema: {type: string, format: creditcard}, valid: ["4111111111111111", 4111 1111 1111 1111], odd: ["4111111111111112", "0"]}
- {schema: {type: string, format: ssn}, valid: [000-00-0000, 000 00 0000], odd: ["000000000", 00-000-0000]}
- {schema: {type: string, format: bsonobjectid}, valid: [abcdefabcdefabcdefabcdef, ABCDEFABCDEFABCDEFABCDEF], odd: [abcdef]}
free:
- schema: {x-kubernetes-preserve-unknown-fields: true}
  valid: [1, a, {a: 1}, {b: {c: 1}}, [1, {a: 1}]]
  odd: [{a: null}, [null], {b: {}}, 1.0e+30]
- schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
  valid: [{}, {a: 1}, {a: 2, b: {c: 1}}, {b: {d: [1]}}]
  odd: [{a: null}, {b: {}}, {b: {c: null}}, {b: [{a: null}]}]
- schema: {type: object, x-kubernetes-preserve-unknown-fields: true, x-kubernetes-map-type: atomic}
  valid: [{}, {a: 1}, {b: {c: 1}}]
  odd: [{a: null}]
- {schema: {type: object}, valid: [{}], odd: [{a: 1}]}
# Without objects as values, which Kubernetes empties and Keelson keeps: see docs/reference/kubernetes.md.
- {schema: {type: object, additionalProperties: true}, valid: [{a: 1}, {b: x}], odd: [{a: [1]}, {a: null}]}
- schema: {type: object, x-kubernetes-preserve-unknown-fields: true, x-kubernetes-embedded-resource: true}
  valid: [{apiVersion: v1, kind: A}, {apiVersion: a/v1, kind: B, metadata: {name: a, labels: {a: b}}, spec: {a: 1}}]
  odd:
  - {kind: A}
  - {apiVersion: a/b/c, kind: ""}
  - {apiVersion: v1, kind: A, metadata: {name: a/b}}
  - {apiVersion: v1, kind: A, metadata: {unknown: 1}}
  - {apiVersion: v1, kind: A, metadata: {labels: {a: 1}}}
rules:
- {schema: {type: integer, x-kubernetes-validations: [{rule: self % 2 == 0}]}, valid: [0, 2], odd: [1, 3]}
- {schema: {type: integer, x-kubernetes-validations: [{rule: 6 / self > 1, reason: FieldValueForbidden}]}, valid: [1, 2], odd: [0, 6]}
- {schema: {type: number, x-kubernetes-validations: [{rule: self * 2.0 < 5.0}]}, valid: [1, 1.5], odd: [3, 2.5]}
- schema: {type: string, maxLength: 9, x-kubernetes-validations: [{rule: "self.startsWith('a')", messageExpression: "'not ' + self"}]}
  valid: [a, ab]
  odd: [b, ""]
- schema: {type: string, format: duration, x-kubernetes-validations: [{rule: "self >= duration('1h')"}]}
  valid: [1h, 2d]
  odd: [59m, 3 min]
- schema: {x-kubernetes-int-or-string: true, x-kubernetes-validations: [{rule: "type(self) == int ? self > 0 : self == 'a'"}]}
  valid: [1, a]
  odd: [0, b]
- schema:
    type: object
    properties: {min: {type: integer}, max-size: {type: integer, default: 5}}
    x-kubernetes-validations: [{rule: self.min <= self.max__dash__size, fieldPath: .min}]
  valid: [{min: 1, max-size: 2}, {min: 2, max-size: 2}]
  odd: [{min: 6}, {min: 5}, {max-size: 1}]
- schema:
    type: object
    properties: {a: {type: string, nullable: true}, b: {type: object, additionalProperties: {type: string}}}
    x-kubernetes-validations: [{rule: has(self.a) != has(self.b), fieldPath: ".b['c.d']", reason: FieldValueRequired}]
  valid: [{a: x}, {b: {a: x}}]
  odd: [{}, {a: null}, {a: null, b: {}}, {a: x, b: {}}]
# Not allowed in a list whose items have no keys.
transitions:
- {schema: {type: integer, x-kubernetes-validations: [{rule: self >= oldSelf}]}, valid: [1, 2], odd: [0]}
- schema: {type: integer, x-kubernetes-validations: [{rule: oldSelf.hasValue() || self < 3, optionalOldSelf: true}]}
  valid: [1, 2]
  odd: [3]
- schema:
    type: array
    maxItems: 3
    x-kubernetes-list-type: set
    items: {type: integer}
    x-kubernetes-validations: [{rule: self == oldSelf}]
  valid: [[1, 2], [2, 1]]
  odd: [[1], []]
keys:
  name: {schema: {type: string}, valid: [a, b, c], odd: ["", "<é>"]}
  port: {schema: {type: integer, default: 80}, valid: [80, 443], odd: [0]}
# Added to the metadata of some objects.
metadata:
- {labels: {a: b}}
- {labels: {}}
- {labels: {a: not valid}}
- {annotations: {a: b, c: d}}
- {finalizers: [example.org/a]}
- {finalizers: [plain]}
- {creationTimestamp: null}
- {unknown: 1}
