import { describe, expect, test } from 'vitest';
import { minikubeCluster, parseScenario, scenarioOf } from '../../src/protocol/index.ts';
import { openTerminal } from '../harness/session-run.ts';

function laptop() {
  const terminal = openTerminal(scenarioOf(minikubeCluster));
  terminal.run('kubectl create deploy web --image=httpd; kubectl rollout status deploy/web');
  return terminal;
}

describe('the minikube preset', () => {
  test('one untainted node runs the control plane as pods', () => {
    const { run } = laptop();
    expect(run('kubectl get nodes --no-headers')).toMatch(/^minikube +Ready +control-plane .*\n$/);
    for (const name of ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'])
      expect(run('kubectl get pods -n kube-system')).toMatch(new RegExp(`${name}-minikube +1/1 +Running +0`));
    expect(run('kubectl config current-context')).toBe('minikube\n');
    run('minikube ssh -- sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp; sleep 30');
    expect(run('kubectl run late --image=httpd; sleep 20; kubectl get pod late')).toContain('Pending');
  });

  test('node ports answer on localhost, for as long as they exist', () => {
    const { run } = laptop();
    run('kubectl create service nodeport web --tcp=80:80 --node-port=30123; sleep 3');
    for (const host of ['localhost', '127.0.0.1', '$(minikube ip)', '192.168.49.2'])
      expect(run(`wget -qO- ${host}:30123`)).toContain('It works');
    expect(run('minikube service list')).toMatch(/web +\| 80-80\/80 +\| http:\S+:30123/);
    expect(run('kubectl delete service web; sleep 3; curl -sS localhost:30123')).toContain('curl: (7)');
  });

  test('a load balancer gets a port of localhost, or an IP address from a tunnel', () => {
    const { run } = laptop();
    for (const name of ['b', 'a'])
      run(`kubectl expose deploy web --name=${name} --type=LoadBalancer --port=8111 --target-port=80; sleep 3`);
    expect(run(`curl -s $(kubectl get svc b -o jsonpath='{.status.loadBalancer.ingress[0].*}'):8111`)).toContain(
      'It works',
    );
    expect(run('kubectl get svc a')).toContain('<pending>');
    run('minikube tunnel & sleep 3');
    expect(run(`curl -s $(kubectl get svc a -o jsonpath='{..ingress[0].ip}'):8111`)).toContain('It works');
    expect(run('kill %1; sleep 3; kubectl get svc a')).toContain('<pending>');
    expect(run('kubectl delete svc b; sleep 3; kubectl get svc a')).toContain('localhost');
  });

  test('an Ingress answers on ports 80 and 443', () => {
    const { run } = laptop();
    run('minikube addons enable ingress');
    run(
      "kubectl expose deploy web --port=80; kubectl create ingress web --rule='a.test/*=web:80' --rule='a.localhost/*=web:80'; sleep 9",
    );
    run('echo "$(minikube ip) a.test" | sudo tee -a /etc/hosts');
    for (const target of ["-H 'Host: a.test' $(minikube ip)", '-k https://a.test', 'a.localhost'])
      expect(run(`curl -sS ${target}`)).toContain('It works');
    expect(run('minikube addons list')).toMatch(/ingress .* enabled/);
    run('minikube addons disable ingress');
    expect(run('curl -sS a.test')).toContain('curl: (7)');
  });

  test('start takes its usual flags, stop keeps the objects, and delete erases them', () => {
    const { run } = laptop();
    expect(run('minikube start --driver=docker --memory 4096 --addons metrics-server')).toMatch(
      /Done![^]*--memory isn't simulated/,
    );
    expect(run('minikube node add; kubectl get nodes')).toMatch(/minikube-m02 +Ready/);
    expect(run('minikube start --memroy=1')).toBe(
      "Error: unknown flag: --memroy\nSee 'minikube start --help' for usage.\n",
    );
    expect(run('minikube stop; minikube status')).toContain('host: Stopped');
    expect(run('minikube start; kubectl get deploy -o name')).toContain('deployment.apps/web');
    run('minikube delete');
    expect(run('minikube start; kubectl get deploy')).toContain('No resources found');
    const claim =
      '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}';
    expect(run(`echo '---\n${claim}' | kubectl apply -f -; sleep 20; kubectl get pvc`)).toContain('Bound');
  });

  test.each([
    'docker build -t own:1 .; kind load docker-image own:1 --name course',
    'docker build -t own:1 .; docker save own:1 > a.tar; kind load image-archive a.tar',
    'eval $(minikube -p minikube docker-env); docker build -t own:1 .',
    'minikube image build -t own:1 .',
  ])('an image reaches the node with: %s', (line) => {
    const { run } = laptop();
    run(`mkdir app; cd app; printf 'FROM busybox\\nCMD ["echo", "mine"]' > Dockerfile; ${line}`);
    run('kubectl run own --image=own:1 --image-pull-policy=Never --restart=Never; sleep 10');
    expect(run('kubectl logs own')).toBe('mine\n');
  });

  test('settings that it would ignore are refused', () => {
    for (const setting of ['bare', 'cloud', 'ingress'])
      expect(parseScenario({ minikube: true, [setting]: true })).toMatchObject({ refusal: { field: 'minikube' } });
  });
});

describe('the terminal of any cluster', () => {
  const { run } = openTerminal({ nodes: 1 });
  const generator = `mkdir -p k; printf 'configMapGenerator:\\n- name: a\\n  literals: [x=one]\\n' > k/kustomization.yaml`;
  const config = 'echo one > c.pem; kubectl --kubeconfig c config';
  test.each([
    ['grep current-context ~/.kube/config', /^current-context: kubernetes-admin@kubernetes$/m],
    ['cp ~/.kube/config copy; kubectl --kubeconfig copy get nodes', /node-1 +Ready/],
    ['grep "^$(whoami):" /etc/passwd', /^you:x:1000:1000:/],
    ["echo '127.0.0.1 a.test' | sudo tee -a /etc/hosts >/dev/null; grep -c a.test /etc/hosts", /^1\n$/],
    ["sudo -E A=b sh -c 'echo $A; exit 3'; echo $?; sudo whoami", /^b\n3\nroot\n$/],
    [`${generator}; kustomize build k`, /^ {2}x: one$/m],
    [`${generator}; (cd k; kustomize build) | kubectl apply -f -`, /configmap\/a-\w+ created/],
    [
      `${config} set-credentials u --client-certificate=c.pem --embed-certs=true; cat c`,
      /user:\n +client-certificate-data: b25lCg==\n$/,
    ],
    [
      `${config} set-cluster a --certificate-authority=c.pem --embed-certs; cat c`,
      /cluster:\n +certificate-authority-data: b25lCg==\n +name/,
    ],
    [`${config} set-credentials u --client-key=none --embed-certs`, /could not stat client-key file none/],
    ['docker pull alpine >/dev/null; docker save -o a.tar alpine && tar tf a.tar', /^manifest.json$/m],
    [
      'docker pull busybox:1.37; docker save busybox | gzip > b; docker image rm busybox:1.37; docker load -i b; docker images',
      /Untagged.*\nLoaded image: busybox:1.37\n[^]*busybox +1.37/,
    ],
    ['echo text | docker load', /isn't an archive/],
    [
      'kubectl create deploy a --image=httpd; kubectl create service nodeport a --tcp=80 --node-port=30123; sleep 30; curl -sS localhost:30123',
      /curl: \(7\)/,
    ],
    ['docker run nginx', /kubectl run/],
    ['git clone x', /drop its folder/],
    ['openssl genrsa', /on your computer/],
    ['vagrant up', /Bare machines/],
  ])('%s', (line, expected) => expect(run(line)).toMatch(expected));
});
