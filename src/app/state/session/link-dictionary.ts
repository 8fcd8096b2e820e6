/**
 * A deflate dictionary of text that most sessions contain, so that a link encodes only what differs. Existing links
 * depend on these exact bytes and on their distance from the end, so never change them. Text can be added at the start,
 * up to deflate's window of 32 KB in total.
 */
export const linkDictionary = String.raw`
{"version":1,"naming":"asked","revision":6,"seed":"shop","topology":{"name":"A small shop","kubernetesVersion":"1.37","region":"region-1",
"controlPlane":{"name":"control-plane","zone":"zone-a","node":true},"nodes":[{"name":"node-1","zone":"zone-a","cpu":"4","memory":"8Gi","pods":110},
{"name":"node-2","zone":"zone-b","cpu":"4","memory":"8Gi","pods":110},{"name":"node-3","zone":"zone-c","cpu":"4","memory":"8Gi","pods":110}],
"storage":true,"metrics":true,"dns":"control-plane","networkPlugin":"policy"},"commands":[{"atUs":7900000,"command":{"type":"behavior",
"behaviors":[{"workload":"default/shop","image":"nginx","cpuMsPerRequest":5.5,"calls":[{"address":"cart:6379","keepAlive":true}]}]}},{"atUs":8000000,
"command":{"type":"api","call":1,"request":{"verb":"create","group":"apps","version":"v1","resource":"deployments","namespace":"default",
"user":"kubernetes-admin","userAgent":"kubectl","body":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"shop","namespace":"default",
"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",
\"metadata\":{\"name\":\"shop\",\"namespace\":\"default\"},\"spec\":{\"replicas\":3,\"selector\":{\"matchLabels\":{\"app\":\"shop\"}},
\"template\":{\"metadata\":{\"labels\":{\"app\":\"shop\"}},\"spec\":{\"containers\":[{\"name\":\"shop\",\"image\":\"nginx:1.27\",
\"ports\":[{\"containerPort\":80}],\"resources\":{\"requests\":{\"cpu\":\"600m\",\"memory\":\"1Gi\"},\"limits\":{\"cpu\":\"600m\"}},
\"readinessProbe\":{\"tcpSocket\":{\"port\":80},\"periodSeconds\":5}}]}}}}\n"}},"spec":{"replicas":3,"selector":{"matchLabels":{"app":"shop"}},
"template":{"metadata":{"labels":{"app":"shop"}},"spec":{"containers":[{"name":"shop","image":"nginx:1.27","ports":[{"containerPort":80}],
"resources":{"requests":{"cpu":"600m","memory":"1Gi"},"limits":{"cpu":"600m"}},"readinessProbe":{"tcpSocket":{"port":80},"periodSeconds":5}}]}}}}}}},
{"atUs":8100000,"command":{"type":"api","call":2,"request":{"verb":"create","group":"apps","version":"v1","resource":"deployments",
"namespace":"default","user":"kubernetes-admin","userAgent":"kubectl","body":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"cart",
"namespace":"default","annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",
\"metadata\":{\"name\":\"cart\",\"namespace\":\"default\"},\"spec\":{\"replicas\":2,\"selector\":{\"matchLabels\":{\"app\":\"cart\"}},
\"template\":{\"metadata\":{\"labels\":{\"app\":\"cart\"}},\"spec\":{\"containers\":[{\"name\":\"cart\",\"image\":\"redis:7\",
\"ports\":[{\"containerPort\":6379}],\"resources\":{\"requests\":{\"cpu\":\"750m\",\"memory\":\"2Gi\"}}}],
\"affinity\":{\"nodeAffinity\":{\"preferredDuringSchedulingIgnoredDuringExecution\":[{\"weight\":100,
\"preference\":{\"matchExpressions\":[{\"key\":\"topology.kubernetes.io/zone\",\"operator\":\"NotIn\",\"values\":[\"zone-b\"]}]}}]}}}}}}\n"}},
"spec":{"replicas":2,"selector":{"matchLabels":{"app":"cart"}},"template":{"metadata":{"labels":{"app":"cart"}},"spec":{"containers":[{"name":"cart",
"image":"redis:7","ports":[{"containerPort":6379}],"resources":{"requests":{"cpu":"750m","memory":"2Gi"}}}],
"affinity":{"nodeAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":100,
"preference":{"matchExpressions":[{"key":"topology.kubernetes.io/zone","operator":"NotIn","values":["zone-b"]}]}}]}}}}}}}}},{"atUs":8200000,
"command":{"type":"api","call":3,"request":{"verb":"create","group":"","version":"v1","resource":"services","namespace":"default",
"user":"kubernetes-admin","userAgent":"kubectl","body":{"apiVersion":"v1","kind":"Service","metadata":{"name":"shop","namespace":"default",
"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"name\":\"shop\",
\"namespace\":\"default\"},\"spec\":{\"selector\":{\"app\":\"shop\"},\"ports\":[{\"port\":80}],\"type\":\"NodePort\"}}\n"}},
"spec":{"selector":{"app":"shop"},"ports":[{"port":80}],"type":"NodePort"}}}}},{"atUs":8300000,"command":{"type":"api","call":4,
"request":{"verb":"create","group":"","version":"v1","resource":"services","namespace":"default","user":"kubernetes-admin","userAgent":"kubectl",
"body":{"apiVersion":"v1","kind":"Service","metadata":{"name":"cart","namespace":"default",
"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"name\":\"cart\",
\"namespace\":\"default\"},\"spec\":{\"selector\":{\"app\":\"cart\"},\"ports\":[{\"port\":6379}]}}\n"}},"spec":{"selector":{"app":"cart"},
"ports":[{"port":6379}]}}}}},{"atUs":24000000,"command":{"type":"traffic","service":"shop","requestsPerSecond":12}}],"playheadUs":50000000}
{"version":1,"naming":"asked","revision":5,"seed":"shop","topology":{"name":"A small shop","kubernetesVersion":"1.37","region":"region-1",
"controlPlane":{"name":"control-plane","zone":"zone-a","node":true},"nodes":[{"name":"node-1","zone":"zone-a","cpu":"4","memory":"8Gi","pods":110},
{"name":"node-2","zone":"zone-b","cpu":"4","memory":"8Gi","pods":110},{"name":"node-3","zone":"zone-c","cpu":"4","memory":"8Gi","pods":110}],
"storage":true,"metrics":true,"dns":"control-plane","networkPlugin":"policy"},"commands":[{"atUs":8000000,"command":{"type":"api","call":1,
"request":{"verb":"create","group":"apps","version":"v1","resource":"deployments","namespace":"default","user":"kubernetes-admin",
"userAgent":"kubectl","body":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"shop","namespace":"default",
"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",
\"metadata\":{\"name\":\"shop\",\"namespace\":\"default\"},\"spec\":{\"replicas\":3,\"selector\":{\"matchLabels\":{\"app\":\"shop\"}},
\"template\":{\"metadata\":{\"labels\":{\"app\":\"shop\"}},\"spec\":{\"containers\":[{\"name\":\"shop\",\"image\":\"nginx:1.27\",
\"ports\":[{\"containerPort\":80}],\"resources\":{\"requests\":{\"cpu\":\"600m\",\"memory\":\"1Gi\"}},
\"readinessProbe\":{\"httpGet\":{\"path\":\"/\",\"port\":80},\"periodSeconds\":5}}]}}}}\n"}},"spec":{"replicas":3,
"selector":{"matchLabels":{"app":"shop"}},"template":{"metadata":{"labels":{"app":"shop"}},"spec":{"containers":[{"name":"shop",
"image":"nginx:1.27","ports":[{"containerPort":80}],"resources":{"requests":{"cpu":"600m","memory":"1Gi"}},"readinessProbe":{"httpGet":{"path":"/",
"port":80},"periodSeconds":5}}]}}}}}}},{"atUs":8100000,"command":{"type":"api","call":2,"request":{"verb":"create","group":"apps","version":"v1",
"resource":"deployments","namespace":"default","user":"kubernetes-admin","userAgent":"kubectl","body":{"apiVersion":"apps/v1","kind":"Deployment",
"metadata":{"name":"cart","namespace":"default","annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\"apiVersion\":\"apps/v1\",
\"kind\":\"Deployment\",\"metadata\":{\"name\":\"cart\",\"namespace\":\"default\"},\"spec\":{\"replicas\":2,
\"selector\":{\"matchLabels\":{\"app\":\"cart\"}},\"template\":{\"metadata\":{\"labels\":{\"app\":\"cart\"}},
\"spec\":{\"containers\":[{\"name\":\"cart\",\"image\":\"redis:7\",\"ports\":[{\"containerPort\":6379}],
\"resources\":{\"requests\":{\"cpu\":\"750m\",\"memory\":\"2Gi\"}}}]}}}}\n"}},"spec":{"replicas":2,"selector":{"matchLabels":{"app":"cart"}},
"template":{"metadata":{"labels":{"app":"cart"}},"spec":{"containers":[{"name":"cart","image":"redis:7","ports":[{"containerPort":6379}],
"resources":{"requests":{"cpu":"750m","memory":"2Gi"}}}]}}}}}}},{"atUs":8200000,"command":{"type":"api","call":3,"request":{"verb":"create",
"group":"","version":"v1","resource":"services","namespace":"default","user":"kubernetes-admin","userAgent":"kubectl","body":{"apiVersion":"v1",
"kind":"Service","metadata":{"name":"shop","namespace":"default",
"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\"apiVersion\":\"v1\",\"kind\":\"Service\",\"metadata\":{\"name\":\"shop\",
\"namespace\":\"default\"},\"spec\":{\"selector\":{\"app\":\"shop\"},\"ports\":[{\"port\":80}],\"type\":\"NodePort\"}}\n"}},
"spec":{"selector":{"app":"shop"},"ports":[{"port":80}],"type":"NodePort"}}}}},{"atUs":18000000,"command":{"type":"traffic","service":"shop",
"requestsPerSecond":12}}],"playheadUs":50000000}
{"version":1,"naming":"asked","revision":4,"seed":"shop","topology":{"name":"A small shop","kubernetesVersion":"1.37","region":"region-1",
"controlPlane":{"name":"control-plane","storage":true,"metrics":true,"dns":"control-plane","networkPlugin":"policy"},"commands":[{"atUs":6000000,
{"name":"HA 3+3 zones","region":"region-1","controlPlane":{"name":"control-plane","zone":"zone-a","node":true,"replicas":3},"nodes":[{"name":"node-1",
"zone":"zone-a","cpu":"4","memory":"8Gi","pods":110},{"name":"node-2","zone":"zone-b","cpu":"4","memory":"8Gi","pods":110},{"name":"node-3",
"zone":"zone-c","cpu":"4","memory":"8Gi","pods":110},{"name":"node-4","zone":"zone-a","cpu":"4","memory":"8Gi","pods":110},{"name":"node-5",
"zone":"zone-b","cpu":"4","memory":"8Gi","pods":110},{"name":"node-6","zone":"zone-c","cpu":"4","memory":"8Gi","pods":110}],"storage":true,
"metrics":true,"dns":true}{"selected":{"kind":"actor","key":"control-plane/kube-apiserver","view":"why"}}[{"atUs":61000000,"command":{"type":"fault",
"fault":"power-off","target":"node-2"}},{"atUs":61000000,"command":{"type":"fault","fault":"power-on","target":"node-3"}},{"atUs":61000000,"command":{
"type":"fault","fault":"freeze","target":"node-1/kubelet"}},{"atUs":61000000,"command":{"type":"fault","fault":"stop",
"target":"control-plane/kube-scheduler"}},{"atUs":61000000,"command":{"type":"kubectl",
"line":"kubectl create deployment web --image=nginx --replicas=3"}},{"atUs":61000000,"command":{"type":"kubectl",
"line":"kubectl scale deployment/shop --replicas=5"}},{"atUs":61000000,"command":{"type":"kubectl","line":"kubectl delete pod shop-"}},{
"atUs":61000000,"command":{"type":"terminal","terminal":"page","input":"kubectl get pods -o wide\n","columns":120}},{"atUs":61000000,"command":{
"type":"apply",
"manifest":"apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: nginx-deployment\n  labels:\n    app: nginx\nspec:\n  replicas: 3\n  selector:\n    matchLabels:\n      app: nginx\n  template:\n    metadata:\n      labels:\n        app: nginx\n    spec:\n      containers:\n        - name: nginx\n          image: nginx:1.27\n          ports:\n            - containerPort: 80\n"}}][
{"atUs":61000000,"name":"","notes":"","selected":{"kind":"object","key":"pods/default/shop-","view":"overview"},"panel":"terminal","tempo":"auto",
"story":{"id":"birth","about":"pods/default/shop-","step":0},"choices":["",""],"right":0,"covered":true}]{"version":1,"seed":"1","naming":"asked",
"topology":{"name":"Three workers","region":"region-1","controlPlane":{"name":"control-plane","zone":"zone-a","node":true},"nodes":[{"name":"node-1",
"zone":"zone-a","cpu":"4","memory":"8Gi","pods":110},{"name":"node-2","zone":"zone-b","cpu":"4","memory":"8Gi","pods":110},{"name":"node-3",
"zone":"zone-c","cpu":"4","memory":"8Gi","pods":110}],"storage":true,"metrics":true,"dns":true},"commands":[]}{"version":1,"naming":"asked",
"seed":"shop","topology":{"name":"A small shop","region":"region-1","controlPlane":{"name":"control-plane","zone":"zone-a","node":true},"nodes":[{
"name":"node-1","zone":"zone-a","cpu":"4","memory":"8Gi","pods":110},{"name":"node-2","zone":"zone-b","cpu":"4","memory":"8Gi","pods":110},{
"name":"node-3","zone":"zone-c","cpu":"4","memory":"8Gi","pods":110}],"storage":true,"metrics":true},"commands":[{"atUs":6000000,"command":{
"type":"api","call":1,"request":{"verb":"create","group":"apps","version":"v1","resource":"deployments","namespace":"default",
"user":"kubernetes-admin","userAgent":"kubectl","body":{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"shop","namespace":"default",
"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{
\"name\":\"shop\",\"namespace\":\"default\"},\"spec\":{\"replicas\":3,\"selector\":{\"matchLabels\":{\"app\":\"shop\"}},\"template\":{\"metadata\":{
\"labels\":{\"app\":\"shop\"}},\"spec\":{\"containers\":[{\"name\":\"shop\",\"image\":\"nginx:1.27\",\"ports\":[{\"containerPort\":80}],
\"resources\":{\"requests\":{\"cpu\":\"100m\",\"memory\":\"64Mi\"}}}]}}}}\n"}},"spec":{"replicas":3,"selector":{"matchLabels":{"app":"shop"}},
"template":{"metadata":{"labels":{"app":"shop"}},"spec":{"containers":[{"name":"shop","image":"nginx:1.27","ports":[{"containerPort":80}],
"resources":{"requests":{"cpu":"100m","memory":"64Mi"}}}]}}}}}}},{"atUs":6100000,"command":{"type":"api","call":2,"request":{"verb":"create",
"group":"apps","version":"v1","resource":"deployments","namespace":"default","user":"kubernetes-admin","userAgent":"kubectl","body":{
"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"cart","namespace":"default","annotations":{
"kubectl.kubernetes.io/last-applied-configuration":"{\"apiVersion\":\"apps/v1\",\"kind\":\"Deployment\",\"metadata\":{\"name\":\"cart\",
\"namespace\":\"default\"},\"spec\":{\"replicas\":2,\"selector\":{\"matchLabels\":{\"app\":\"cart\"}},\"template\":{\"metadata\":{\"labels\":{
\"app\":\"cart\"}},\"spec\":{\"containers\":[{\"name\":\"cart\",\"image\":\"redis:7\",\"ports\":[{\"containerPort\":6379}],\"resources\":{
\"requests\":{\"cpu\":\"100m\",\"memory\":\"64Mi\"}}}]}}}}\n"}},"spec":{"replicas":2,"selector":{"matchLabels":{"app":"cart"}},"template":{
"metadata":{"labels":{"app":"cart"}},"spec":{"containers":[{"name":"cart","image":"redis:7","ports":[{"containerPort":6379}],"resources":{"requests":{
"cpu":"100m","memory":"64Mi"}}}]}}}}}}},{"atUs":6200000,"command":{"type":"api","call":3,"request":{"verb":"create","group":"","version":"v1",
"resource":"services","namespace":"default","user":"kubernetes-admin","userAgent":"kubectl","body":{"apiVersion":"v1","kind":"Service","metadata":{
"name":"shop","namespace":"default","annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\"apiVersion\":\"v1\",\"kind\":\"Service\",
\"metadata\":{\"name\":\"shop\",\"namespace\":\"default\"},\"spec\":{\"selector\":{\"app\":\"shop\"},\"ports\":[{\"port\":80}]}}\n"}},"spec":{
"selector":{"app":"shop"},"ports":[{"port":80}]}}}}},{"atUs":16000000,"command":{"type":"traffic","service":"shop","requestsPerSecond":12}}],
"playheadUs":48000000,"bookmarks":[],"futures":[],"engine":{"name":"kubeglass","version":"0.1.0"},"arrivesAt":{"atUs":48000000,"stateHash":""}}
`.replaceAll('\n', '');
