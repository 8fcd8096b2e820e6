import type { ActionStep, StepKind } from '../../../../protocol/index.ts';
import { nameOf } from '../../../stage/account/names.ts';
import { shortPodName } from '../../../stage/pod-view.ts';
import { useHover } from '../../../stage/useHover.ts';
import { colorsOf, versionOf, workloadStyle } from '../../../stage/workload-colors.ts';
import { store } from '../../../state/index.ts';
import { Text } from '../../document/Text.tsx';

/** The shape that a pod has on the stage after each kind of step. Any other step leaves it an outline. */
const SHAPES: Partial<Record<StepKind, 'solid' | 'gone' | 'failed'>> = {
  started: 'solid',
  ready: 'solid',
  listed: 'solid',
  stuck: 'failed',
  deleted: 'gone',
  evicted: 'gone',
  stopped: 'gone',
  removed: 'gone',
  unlisted: 'gone',
};

/** A step's text, in which its pod's name has that pod's shape and color. */
export function StepText({ text, step }: { readonly text: string; readonly step: ActionStep | undefined }) {
  const [key = ''] = step?.objects ?? [];
  const name = shortPodName(nameOf(key));
  const [before = '', after] = key.startsWith('pods/') ? text.split(`\`${name}\``) : [text];
  const hover = useHover(key);
  if (!step || after === undefined) return <Text text={text} />;
  // Punctuation and Korean particles stay on the name's line.
  const [attached] = /^[^\s*`]*/.exec(after)!;
  const { world } = store();
  const pod = world.object(key);
  const isDeleted = !pod || (step.kind === 'stored' && pod.object.metadata.deletionTimestamp !== undefined);
  const style = workloadStyle(pod && colorsOf(world).get(versionOf(pod)));
  return (
    <>
      <Text text={before} />
      <span className="account__name">
        <code className="account__pod" data-shape={isDeleted ? 'gone' : SHAPES[step.kind]} style={style} {...hover}>
          {name}
        </code>
        {attached}
      </span>
      <Text text={after.slice(attached.length)} />
    </>
  );
}
