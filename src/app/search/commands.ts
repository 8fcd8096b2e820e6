/** The topic that explains each kubectl command. Commands such as `get` are about their resource instead. */
const TOPICS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    apply: 'declarative',
    auth: 'RBAC',
    autoscale: 'HPA',
    cordon: 'drain',
    diff: 'declarative',
    drain: 'drain',
    events: 'event',
    exec: 'exec',
    explain: 'manifest',
    expose: 'Service',
    label: 'label',
    logs: 'logs',
    'port-forward': 'expose',
    rollout: 'rollout',
    run: 'pod',
    scale: 'ReplicaSet',
    taint: 'taint',
    top: 'metrics-server',
    uncordon: 'drain',
  }),
);
const SETTINGS: ReadonlyMap<string, string> = new Map(
  Object.entries({ env: 'env', image: 'rollout', resources: 'resource limit', selector: 'selector' }),
);
const TOOLS = /^(?:sudo\s+)?(kubeadm|etcdctl|etcdutl|crictl|nerdctl|systemctl|journalctl|iptables|nslookup)\s+\S/;
/** A flag, with its value if that is a separate word. */
const FLAG = /\s(?:-[nolfc]|--namespace|--output|--selector|--context)\s+[^\s-]\S*|\s-\S*/g;

/** What a command line such as `k get pvc -n shop` is about, or undefined if the text isn't one. */
export function topicOfCommand(text: string): string | undefined {
  const line = text.toLowerCase().replace(/^\s*\$?\s*/, '');
  const [program, verb, resource] = line.replace(FLAG, '').trim().split(/\s+/);
  if ((program !== 'k' && program !== 'kubectl') || verb === undefined) return TOOLS.exec(line)?.[1];
  if (verb === 'set') return SETTINGS.get(resource ?? 'image');
  if (/\s(-w|--watch)\b/.test(line)) return 'watch';
  if (verb === 'delete' && /^po(ds?)?\b/.test(resource ?? '')) return 'self-healing';
  if (verb === 'explain' && resource) return resource.split('.')[0];
  return TOPICS.get(verb) ?? resource?.split(/[/,.]/)[0] ?? verb;
}
