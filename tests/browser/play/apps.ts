import type { Pick } from './steps.ts';

const NAMES = ['api', 'orders', 'cache', 'db', 'productcatalogservice', 'recommendation-engine', 'auth', 'mail'];
const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };

function objectsOf(name: string, replicas: number, storageClassName?: string): object[] {
  const [metadata, labels] = [{ name }, { app: name }];
  const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image: 'nginx:1.27' }] } };
  const claims = storageClassName && {
    serviceName: name,
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: { ...CLAIM, storageClassName } }],
  };
  const spec = { replicas, selector: { matchLabels: labels }, template, ...claims };
  return [
    { apiVersion: 'apps/v1', kind: claims ? 'StatefulSet' : 'Deployment', metadata, spec },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 80 }] } },
  ];
}

/** The commands that start an app. Users reach `shop`, each tier calls the next and maybe a later one, and the last has disks. */
export function appOf(tiers: number, pick: Pick): { readonly names: string[]; readonly commands: object[] } {
  const names = ['shop'];
  while (names.length < tiers) names.push(pick(NAMES.filter((name) => !names.includes(name))));
  const items = names.flatMap((name, at) =>
    objectsOf(name, pick([1, 2, 3]), at > 0 && at === tiers - 1 ? pick(['standard', 'standard', 'local']) : undefined),
  );
  const behaviors = names.slice(0, -1).map((workload, at) => ({
    workload,
    calls: [...new Set([names[at + 1], pick(names.slice(at + 1))])].map((name) => `http://${name}`),
  }));
  const apply = { type: 'apply', manifest: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) };
  return { names, commands: [...(tiers > 1 ? [{ type: 'behavior', behaviors }] : []), apply] };
}
