config.security.users:
  reader: { password: "{noop}password", roles: "reader:shop" }
  client: { password: "{noop}password", roles: "client:shop" }
  editor: { password: "{noop}password", roles: "editor:shop" }
  operator: { password: "{noop}password", roles: "operator:shop" }
  other-reader: { password: "{noop}password", roles: "reader:other" }
  other-client: { password: "{noop}password", roles: "client:other" }
  other-editor: { password: "{noop}password", roles: "editor:other" }
  other-operator: { password: "{noop}password", roles: "operator:other" }
  monitor: { password: "{noop}password", roles: "monitor" }
  root: { password: "{bcrypt}$2a$10$dXJ3SW6G7P50lGmMkkmwe.20cQQubK3.HZWzG3YB1tlRy.fqvM/BG", roles: "operator:*" }
