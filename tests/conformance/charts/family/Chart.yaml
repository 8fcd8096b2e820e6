apiVersion: v2
name: family
version: 1.0.0
appVersion: 2.5
dependencies:
  - {name: db, version: 1.x, import-values: [shared, {child: size, parent: imported.size}]}
  - {name: db, version: 1.x, alias: cache, condition: cache.enabled}
  - {name: "off", version: 1.x, tags: [extras]}
  - {name: lib, version: 1.x}
