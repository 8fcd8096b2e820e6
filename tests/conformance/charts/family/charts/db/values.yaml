size: {disk: 1, memory: 1}
user: root
global: {zone: own, tier: data}
exports: {shared: {port: 5432}}
