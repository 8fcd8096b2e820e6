import { documents, type Example, example, pod } from './parts.ts';

const configMap = documents(
  `apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  GREETING: hello
`,
  pod(
    'greeter',
    'busybox:1.36',
    `    command: ["sh", "-c", "echo $GREETING; sleep 3600"]
    envFrom:
    - configMapRef:
        name: settings
`,
  ),
);

const secret = documents(
  `apiVersion: v1
kind: Secret
metadata:
  name: login
stringData:
  username: ada
  password: open-sesame
`,
  pod(
    'guard',
    'busybox:1.36',
    `    command: ["sh", "-c", "echo $USERNAME has a password of $(wc -c < /login/password) characters; sleep 3600"]
    env:
    - name: USERNAME
      valueFrom:
        secretKeyRef:
          name: login
          key: username
    volumeMounts:
    - name: login
      mountPath: /login
      readOnly: true
  volumes:
  - name: login
    secret:
      secretName: login
`,
  ),
);

const volume = documents(
  `apiVersion: v1
kind: PersistentVolume
metadata:
  name: shelf
spec:
  storageClassName: manual
  capacity:
    storage: 1Gi
  accessModes: ["ReadWriteOnce"]
  hostPath:
    path: /mnt/diary
    type: DirectoryOrCreate
`,
  `apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: diary
spec:
  storageClassName: manual
  accessModes: ["ReadWriteOnce"]
  resources:
    requests:
      storage: 500Mi
`,
  pod(
    'writer',
    'busybox:1.36',
    `    command: ["sh", "-c", "while true; do date >> /diary/today; sleep 10; done"]
    volumeMounts:
    - name: diary
      mountPath: /diary
  volumes:
  - name: diary
    persistentVolumeClaim:
      claimName: diary
`,
  ),
);

const statefulSet = documents(
  `apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  clusterIP: None
  selector:
    app: db
  ports:
  - port: 6379
`,
  `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  replicas: 3
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
      - name: redis
        image: redis:7
        ports:
        - containerPort: 6379
        volumeMounts:
        - name: data
          mountPath: /data
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: ["ReadWriteOnce"]
      resources:
        requests:
          storage: 1Gi
`,
);

/** Examples of configuration and storage. */
export const data: readonly Example[] = [
  example(
    'configmap.yaml',
    'A Pod prints a greeting that it reads from a ConfigMap.\nTo see it: kubectl logs greeter',
    '파드가 컨피그맵에서 읽은 인사말을 출력합니다.\n이렇게 확인하세요: kubectl logs greeter',
    configMap,
  ),
  example(
    'secret.yaml',
    'A Pod reads a Secret: the name as a variable, the password as a file.\nTo see it: kubectl logs guard',
    '파드가 시크릿을 읽습니다. 이름은 환경 변수로, 비밀번호는 파일로 받습니다.\n이렇게 확인하세요: kubectl logs guard',
    secret,
  ),
  example(
    'volume.yaml',
    'A PersistentVolumeClaim binds to a matching PersistentVolume, and a Pod writes to it.\nTo see it: kubectl exec writer -- cat /diary/today',
    'PVC가 조건에 맞는 퍼시스턴트볼륨에 바인딩되고, 파드가 그 볼륨에 씁니다.\n이렇게 확인하세요: kubectl exec writer -- cat /diary/today',
    volume,
  ),
  example(
    'statefulset.yaml',
    'Three Pods, db-0 to db-2, start in order. Each keeps its name and its volume.\nTo see it: kubectl delete pod db-1',
    '파드 3개가 db-0부터 차례로 생기고, 저마다 자기 이름과 디스크를 유지합니다.\n이렇게 확인하세요: kubectl delete pod db-1',
    statefulSet,
  ),
];
