import {
  workers,
  type LoggedCommand,
  type SessionFile,
  type Topology,
  type WorkersOptions,
} from '../../../protocol/index.ts';
import { CURRENT_REVISION } from '../../../protocol/sessions/revision.ts';

/** Every kubelet has started, so that new pods find all machines. */
const UP_US = 7_000_000;
/** By then every kubelet has said that it lives. */
const SETTLED_US = 12_000_000;

interface Prepared {
  /** Absent: three equal workers with storage and metrics. `running` is there from the first second. */
  readonly cluster?: Partial<WorkersOptions> | Topology;
  /** What was done before the lesson begins: a manifest is applied, or any command given, one after the other as soon as the machines are up, or when it says itself. */
  readonly before?: readonly (string | LoggedCommand['command'] | LoggedCommand)[];
  /** When the lesson begins, in virtual µs; absent: when the machines have reported and what runs from the beginning is ready. */
  readonly playheadUs?: number;
}

/** A cluster that has been running for long, for a lesson whose beginning the shop does not show. */
export function prepared(seed: string, { cluster = {}, before = [], playheadUs = SETTLED_US }: Prepared): SessionFile {
  const topology =
    'nodes' in cluster
      ? cluster
      : workers({ count: 3, storage: true, metrics: true, name: 'Three workers', ...cluster });
  return {
    version: 1,
    naming: 'asked',
    revision: CURRENT_REVISION,
    seed,
    topology,
    commands: before.map((one, index) => {
      if (typeof one === 'object' && 'atUs' in one) return one;
      const command = typeof one === 'string' ? ({ type: 'apply', manifest: one } as const) : one;
      return { atUs: UP_US + index * 500_000, command };
    }),
    playheadUs,
  };
}

interface Wanted {
  readonly name: string;
  readonly replicas: number;
  readonly image: string;
  /** What each pod requests. */
  readonly cpu?: string;
  readonly memory?: string;
  /** More of the pods' spec, and more of their only container, in the form of the API. */
  readonly pod?: object;
  readonly container?: object;
}

/** The manifest of a Service on port 80 before the pods of the Deployment of that name. */
export const service = (name: string): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: { selector: { app: name }, ports: [{ port: 80 }] },
  });

/** The manifest of a Deployment whose pods carry `app: NAME`, as JSON. */
export function deployment({ name, replicas, image, cpu = '100m', memory = '64Mi', pod, container }: Wanted): string {
  const labels = { app: name };
  return JSON.stringify({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { ...pod, containers: [{ name, image, resources: { requests: { cpu, memory } }, ...container }] },
      },
    },
  });
}
