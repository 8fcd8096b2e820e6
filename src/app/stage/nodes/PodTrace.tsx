import { useContext } from 'react';
import { nameIn } from '../../../read-cluster/objects.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { useMotion, type Motion } from '../motion.ts';
import { shortPodName, briefNameOf } from '../../../read-cluster/pod-names.ts';
import type { PodButtonProps } from './PodButton.tsx';
import type { Translate } from './PodFace.tsx';
import { podHeightFor } from './slots.ts';
import { useEarlier } from '../useEarlier.ts';
import { LayersContext } from '../layers/layers.ts';

const fadeIn = (_: true, before: true | undefined): Motion | undefined => (before ? undefined : 'nudge');

const fits = (text: string, width: number): boolean => textWidth(text, { bold: false }) <= width + 4;

type TraceProps = Pick<PodButtonProps, 'podKey' | 'size' | 'x' | 'y' | 'width' | 'height' | 'note' | 't'>;

/** What fits under a trace's name. */
function linesOf(replacement: string | undefined, width: number, height: number, t: Translate): string[] {
  if (height < podHeightFor(1)) return [];
  const name = briefNameOf(replacement ?? '');
  const text = t('pod.replacedBy', { name });
  if (replacement !== undefined && fits(text, width)) return [text];
  return replacement !== undefined && height >= podHeightFor(2)
    ? [text.replace(` ${name}`, ''), name]
    : [t('pod.deleted')];
}

/** Marks where a deleted pod was, until the next action. */
export function PodTrace({ podKey, size, x, y, width, height, note, t }: TraceProps) {
  const name = shortPodName(nameIn(podKey));
  const replacement = note?.replacement;
  const state = replacement ? t('pod.replacedBy', { name: shortPodName(nameIn(replacement)) }) : t('pod.deleted');
  const lines = linesOf(replacement, width, height, t);
  const address: string | undefined = useEarlier(podKey)?.object['status']?.podIP;
  const hasAddress = useContext(LayersContext).addresses && address && height >= podHeightFor(lines.length + 1);
  return (
    <span className="pod__place" style={{ width, height, marginLeft: x, marginTop: y }}>
      <span
        ref={useMotion<HTMLSpanElement, true>(true, fadeIn)}
        className={`pod-trace pod-trace--${size}`}
        role="img"
        aria-label={`${name}: ${state}`}
        title={`${name} · ${state}`}
      >
        {size !== 'dot' && <s data-text={textWidth(name, { bold: false }) + 8 <= width ? name : briefNameOf(podKey)} />}
        {hasAddress && <span data-text={address} />}
        {lines.map((text) => (
          <span key={text} data-text={text} />
        ))}
      </span>
    </span>
  );
}

/** Names the pod that replaced a terminating one, if the pod is wide enough for one line or high enough for two. */
export function replacedText(
  replacement: string,
  { width, height, t }: Pick<TraceProps, 'width' | 'height' | 't'>,
): string {
  const text = t('pod.replacedBy', { name: briefNameOf(replacement) });
  return fits(text, width) || height >= podHeightFor(3) ? text : t('pod.replaced');
}
