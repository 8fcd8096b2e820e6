import { deployment, type Example, example, documents, listens, pod, requests, service } from './parts.ts';

const job = `apiVersion: batch/v1
kind: Job
metadata:
  name: countdown
spec:
  completions: 3
  parallelism: 2
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: count
        image: busybox:1.36
        command: ["sh", "-c", "for i in 3 2 1; do echo $i; sleep 1; done"]
`;

const cronJob = `apiVersion: batch/v1
kind: CronJob
metadata:
  name: hello
spec:
  schedule: "* * * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
          - name: hello
            image: busybox:1.36
            command: ["sh", "-c", "date; echo hello"]
`;

const daemonSet = `apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: agent
spec:
  selector:
    matchLabels:
      app: agent
  template:
    metadata:
      labels:
        app: agent
    spec:
      containers:
      - name: agent
        image: busybox:1.36
        command: ["sh", "-c", "while true; do echo watching $HOSTNAME; sleep 10; done"]
`;

const rollingUpdate = deployment('site', 'nginx:1.27', 6, listens(80)).replace(
  'spec:\n',
  `spec:
  minReadySeconds: 5
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
`,
);

/** Examples of workloads. */
export const workloads: readonly Example[] = [
  example(
    'deployment.yaml',
    'A Deployment with three replicas, and a Service that gives them one address.',
    '레플리카가 3개인 디플로이먼트와 고정 주소를 제공하는 서비스입니다.',
    documents(deployment('web', 'nginx:1.27', 3, listens(80) + requests), service('web')),
  ),
  example(
    'pod.yaml',
    'A single Pod. No controller replaces it if it is deleted.',
    '파드 하나입니다. 사라져도 대신할 파드가 생기지 않습니다.',
    pod('alone', 'nginx:1.27'),
  ),
  example(
    'rolling-update.yaml',
    'Six Pods that are replaced one by one.\nOnce they are running, change nginx:1.27 to nginx:1.28 and apply again.',
    '파드 6개가 하나씩 교체됩니다.\n모두 실행되면 nginx:1.27을 nginx:1.28로 고쳐 다시 적용하세요.',
    rollingUpdate,
  ),
  example(
    'job.yaml',
    'Three Pods count down, two at a time, and the Job is complete.',
    '파드 3개가 한 번에 2개씩 카운트다운을 하고, 잡이 완료됩니다.',
    job,
  ),
  example('cronjob.yaml', 'Every minute a new Job says hello.', '1분마다 새 잡이 인사합니다.', cronJob),
  example(
    'daemonset.yaml',
    'One Pod on every worker node, including nodes that join later.',
    '모든 워커 노드에 파드가 하나씩 있습니다. 새로 들어오는 노드에도 생깁니다.',
    daemonSet,
  ),
];
