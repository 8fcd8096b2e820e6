/** Saved sessions of these lessons are recognized by their seed, so it must not change. */
const released: ReadonlyMap<string, string> = new Map([
  ...['the-house', 'say-it-once', 'nine-steps', 'etcd-remembers', 'who-goes-where'].map(
    (id) => [id, id.replaceAll('-', ' ')] as const,
  ),
  ...Object.entries({
    'first-visit': 'a quick tour',
    watch: 'watch do not listen',
    'pod-dies': 'a pod dies',
    'node-dies': 'a node dies',
    'line-cut': 'the line is cut',
    pending: 'why is it pending',
    'gpu-nodes': 'only the gpu nodes',
    deployment: 'deployment replicaset pod',
    'names-stay': 'addresses change names stay',
    doors: 'doors to the outside',
    settings: 'settings and secrets',
    volumes: 'data that outlives a pod',
    'scale-out': 'scale out not up',
    'brain-stops': 'the brain stops',
    'push-once': 'pushed once',
    'whole-cluster': 'the whole cluster',
    'lost-label': 'challenge: a lost label',
    'wrong-image': 'challenge: a wrong image',
    'missing-settings': 'challenge: missing settings',
    'never-ready': 'challenge: never ready',
    quota: 'challenge: a quota',
    'no-disk': 'challenge: no disk',
    'stuck-drain': 'challenge: a stuck drain',
    'silent-names': 'challenge: silent names',
  }),
]);

/** The seed of a lesson whose scenario doesn't set one. */
export const seedOf = (id: string): string => released.get(id) ?? `lesson: ${id}`;
