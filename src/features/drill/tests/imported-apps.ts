// Small applications that go through the import, as the manifests of a user do.
import type { SessionFile } from '../../../protocol/index.ts';
import '../../../session/preload.ts';
import { runImport } from '../../import/logic/index.ts';
import { type ClusterShape, DEFAULT_SHAPE } from '../../import/logic/types.ts';
import { answerDrill } from '../logic/answer.ts';
import { startTrial } from '../logic/attempt.ts';
import type { Failure, FailureOutcome } from '../logic/types.ts';

interface Parts {
  readonly kind?: string;
  readonly replicas?: number;
  readonly container?: object;
  readonly pod?: object;
  /** Volume sources by mount path. */
  readonly volumes?: Readonly<Record<string, object>>;
}

/** Its pods leave a dead node after 10 s, which keeps the runs short. */
export function app(name: string, image: string, parts: Parts = {}): object {
  const { kind = 'Deployment', replicas = 1, container, pod, volumes = {} } = parts;
  const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 10 }];
  const spec = {
    containers: [
      {
        name: 'main',
        image,
        volumeMounts: Object.keys(volumes).map((mountPath, index) => ({ name: `v${index}`, mountPath })),
        ...container,
      },
    ],
    volumes: Object.values(volumes).map((source, index) => ({ name: `v${index}`, ...source })),
    tolerations,
    ...pod,
  };
  const labels = { app: name };
  const template = { metadata: { labels }, spec };
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name },
    spec: { replicas, selector: { matchLabels: labels }, template },
  };
}

/** The import adds the claim. */
export const claim = (claimName: string): object => ({ persistentVolumeClaim: { claimName } });

export function imported(items: readonly object[], shape: Partial<ClusterShape> = {}): SessionFile {
  const text = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
  const result = runImport([{ path: 'app.json', text }], { shape: { ...DEFAULT_SHAPE, ...shape } });
  if ('code' in result || result.notReady.length > 0)
    throw new Error(`The app doesn't start: ${JSON.stringify(result)}`);
  return result.session;
}

/** Fails the node or the zone of the app's first pod. */
export function failUnder(session: SessionFile, name: string, kind: Failure['kind']): FailureOutcome {
  const { cluster } = startTrial(session);
  const node = cluster.pods().find(({ metadata }) => metadata.labels?.app === name)!.spec!.nodeName!;
  const target = kind === 'zone' ? session.topology.nodes.find((one) => one.name === node)!.zone : node;
  const reply = answerDrill({ step: 'failure', session, failure: { kind, target } });
  return (reply as Extract<typeof reply, { step: 'failure' }>).outcome;
}
