const PACKAGES = 'use the programs that `help` lists, or run an image that has the one you need with `kubectl run`';

const alternatives: ReadonlyMap<string, string> = new Map([
  ['helm', 'run it outside `ssh`, or start a new session if this one is from before Kubeglass had it'],
  ['docker', 'use `crictl` on a node, or run it outside `ssh`'],
  ['git', 'download the repository to your computer, and drop its folder on this terminal'],
  ['vagrant', 'choose the "Bare machines" preset under "Build a cluster", and log in with `ssh control-plane`'],
  ...['k3d', 'k3s', 'microk8s'].map((name) => [name, 'choose the "minikube" preset under "Build a cluster"'] as const),
  ['yq', "select fields with kubectl's `-o jsonpath=...`, or change a file with `vi FILE`"],
  ['python3', 'use `jq` for JSON, or run Python in a pod: `kubectl run -i --rm py --image=python:3 -- python -c CODE`'],
  ['envsubst', 'let the shell expand the variables in a here-document, or replace them with `sed`'],
  ['kustomize', 'use `kubectl kustomize` or `kubectl apply -k`'],
  ['ifconfig', 'run `ip address` on a node'],
  ['conntrack', 'send a request with `curl` and select the button that traces it'],
  ...['df -h', 'du -h -d 1 /var', 'free -m', 'dmesg'].map(
    (command) => [command.split(' ')[0], `run it on a node: \`ssh NODE ${command}\``] as const,
  ),
  ...['top', 'htop', 'uptime', 'vmstat'].map(
    (name) => [name, 'use `kubectl top node`, or run `ps aux` or `free -m` on a node'] as const,
  ),
  ...['ncdu', 'lsblk', 'findmnt'].map((name) => [name, 'run `df -h` or `du -h -d 1 /var` on a node'] as const),
  ...'ss netstat nc telnet ping traceroute tcpdump'
    .split(' ')
    .map((name) => [name, 'test the connection with `curl`'] as const),
  ...['dig', 'host', 'nslookup'].map((name) => [name, 'run `nslookup NAME SERVER` on a node or in a pod'] as const),
  ...['cilium', 'calicoctl'].map(
    (name) => [name, "apply Calico's calico.yaml by its URL, and use NetworkPolicies"] as const,
  ),
  ['sudo', 'run the command without it'],
  ...['openssl', 'ssh-keygen', 'cfssl'].map(
    (name) => [name, 'create a throwaway key or certificate on your computer and paste it into `vi FILE`'] as const,
  ),
  ...'apt apt-get dpkg yum dnf apk snap brew pip pip3 npm'.split(' ').map((name) => [name, PACKAGES] as const),
]);

/** For a well-known program that the terminal doesn't have, a sentence that says what to do instead. */
export function notSimulated(name: string): string | undefined {
  const alternative = alternatives.get(name);
  return alternative && `${name} isn't simulated in this terminal, so ${alternative}.`;
}
