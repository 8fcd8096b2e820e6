import type { ILink, ILinkProvider, Terminal } from '@xterm/xterm';
import { currentNamespace, store } from '../../state/index.ts';

/** The resources to search for a name, most likely first. `web` can be both a Deployment and a Service. */
const resources = [
  'pods',
  'nodes',
  'deployments',
  'replicasets',
  'statefulsets',
  'daemonsets',
  'jobs',
  'cronjobs',
  'services',
  'configmaps',
  'secrets',
  'persistentvolumeclaims',
  'ingresses',
  'httproutes',
  'gateways',
  'namespaces',
];

/** Resolves a word in kubectl's output (`web-abc`, `pod/web-abc`, `deployment.apps/web`) to an object key. */
function objectNamed(word: string): string | undefined {
  const [type, name] = word.includes('/') ? word.split('/') : ['', word];
  if (!name) return undefined;
  const { world } = store();
  const kind = type!.split('.')[0]!;
  const likely =
    kind === ''
      ? resources
      : resources.filter((resource) => resource === kind || resource === `${kind}s` || resource === `${kind}es`);
  const namespaces = [...world.tables.objects.keys()]
    .filter((key) => key.startsWith('namespaces/'))
    .map((key) => key.slice('namespaces/'.length));
  for (const resource of likely) {
    for (const key of [
      `${resource}/${name}`,
      `${resource}/${currentNamespace()}/${name}`,
      ...namespaces.map((namespace) => `${resource}/${namespace}/${name}`),
    ])
      if (world.get('objects', key)) return key;
  }
  return undefined;
}

/** Turns object names in the output into links that open the inspector. */
export function objectLinks(terminal: Terminal): ILinkProvider {
  return {
    provideLinks(row, callback) {
      const text = terminal.buffer.active.getLine(row - 1)?.translateToString(true) ?? '';
      const links: ILink[] = [];
      for (const { 0: word, index } of text.matchAll(/[a-z0-9][-a-z0-9./]*[a-z0-9]/g)) {
        const key = objectNamed(word);
        if (key === undefined) continue;
        links.push({
          text: word,
          range: { start: { x: index + 1, y: row }, end: { x: index + word.length, y: row } },
          activate: () => show(key),
        });
      }
      callback(links.length === 0 ? undefined : links);
    },
  };
}

function show(key: string): void {
  store().selection.getState().select({ kind: 'object', key });
}
