import type { ObjectRecord } from '../../../protocol/index.ts';
import { SECOND_US } from '../../../protocol/time.ts';
import { keyOf } from '../../../read-cluster/objects.ts';
import { labelsText, selects } from '../../../read-cluster/selectors.ts';
import type { PodLike } from '../../../read-cluster/workloads.ts';
import type { useTexts } from '../../i18n/index.ts';
import type { Marks, World } from '../../state/index.ts';
import type { IconName } from '../../ui/index.ts';

/** A short note on a pod's card. */
export interface PodMark {
  readonly text: string;
  readonly icon?: IconName;
  /** Goes next to the icon on a small card. */
  readonly short?: string;
  readonly tone?: 'ok' | 'wait' | 'bad';
  /** Whether it is shown even while its line isn't. */
  readonly always?: boolean;
}

/** A line under a workload about something that its pods use. */
export interface Description {
  readonly kind: string;
  readonly name: string;
  readonly status?: string;
  /** Replaces `status` on a phone. */
  readonly short?: string;
  /** Set if it is causing what is happening now. The line is then shown without being asked for. */
  readonly cause?: 'ok' | 'wait' | 'bad' | undefined;
  readonly markOf?: (pod: ObjectRecord) => PodMark | undefined;
}

export interface Context {
  readonly world: World;
  readonly marks: Marks;
  readonly nowUs: number;
  readonly selected: string | undefined;
  readonly t: ReturnType<typeof useTexts<'mechanism'>>['t'];
  readonly workload: ObjectRecord;
  /** A pod or template that uses it. */
  readonly sample: PodLike;
  /** The workload's pods that use it. */
  readonly pods: readonly ObjectRecord[];
  /** Whether these are only some of many pods, so that counting them would mislead. */
  readonly partial: boolean;
}

/** One kind of thing that pods use. */
export interface AttachmentKind {
  /** Set if it is a field of the pod and not an API object. Its line then selects the workload. */
  readonly isField?: true;
  /** The keys of those that a pod uses. A field's key has the same form, such as `probes/default/readiness`. */
  find(pod: PodLike, world: World): readonly string[];
  describe(key: string, context: Context): Description;
}

/** Something that has happened counts as a cause for this long, in virtual time. */
export const RECENT_US = 20 * SECOND_US;

export const keyIn = ({ metadata }: PodLike, resource: string, name = ''): string =>
  `${resource}/${metadata.namespace}/${name}`;
/** The labels that controllers and admission add to pods. */
const GENERATED_LABEL =
  /-hash$|^pod-template-generation$|controller-uid$|^(topology|statefulset|apps|batch)\.kubernetes\.io\//;

/** A pod's labels as its author wrote them. */
export const ownLabels = ({ metadata: { labels = {} } }: PodLike): string =>
  labelsText(Object.fromEntries(Object.entries(labels).filter(([key]) => !GENERATED_LABEL.test(key))));

/** The latest mark about a pod whose method starts with `method` and whose parameters pass. */
export const lastMark = (
  { marks, nowUs }: Context,
  pod: ObjectRecord,
  method: string,
  passes: (params: Readonly<Record<string, unknown>>) => boolean = () => true,
) =>
  marks
    .about(keyOf(pod))
    .findLast((mark) => mark.atUs <= nowUs && mark.method.startsWith(method) && passes(mark.params));

/** The objects of a resource in a pod's namespace whose selector matches it. */
export const selecting = (world: World, resource: string, pod: PodLike): string[] =>
  world.byResource.keys(resource).filter((key) => selects(world.object(key), pod));
