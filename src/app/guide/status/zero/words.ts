// What the guide says in "Get it to zero".
import type { ActionRecord } from '../../../../protocol/index.ts';
import { nameIn } from '../../../../read-cluster/objects.ts';
import { formatNumber, translate, type Language } from '../../../i18n/index.ts';
import { actionName, stepOf } from '../../../kit/steps/names.ts';
import { compact } from '../../document/model.ts';
import type { Words } from '../steps/waits.ts';
import type { Attempt, Flaw } from './attempt.ts';

export const nodesOf = ({ subjects }: ActionRecord): string => subjects.map(nameIn).join(', ');

/** Something that the user did to win: its command, or else its name. */
export interface Change {
  readonly text: string;
  readonly isCommand: boolean;
}

/** A graceful shutdown is a solution too. */
export function changesOf({ changes, fault }: Attempt, language: Language): Change[] {
  const all = compact(...changes, fault?.params['fault'] === 'shutdown' && fault);
  // Only the load that a slider ended at matters.
  return all
    .filter(({ kind }, at) => kind !== 'load' || all[at + 1]?.kind !== 'load')
    .map((one) => ({ text: one.line ?? actionName(one, { language }) ?? '', isCommand: one.line !== undefined }))
    .filter(({ text }) => text !== '');
}

/** The drain that evicted the node's pods, and had all of them replaced before the fault. */
export function winningDrain({ changes, fault }: Attempt): ActionRecord | undefined {
  const drain = changes.find(({ kind, subjects }) => kind === 'drain' && subjects[0] === fault!.subjects[0]);
  const { outcome, atUs = Infinity, newPods = 0 } = drain?.result ?? {};
  const isReplaced = newPods > 0 && newPods === stepOf(drain!, 'evicted')?.count;
  const wasEmpty = fault!.count === 1 && !stepOf(fault!, 'unlisted');
  return outcome === 'done' && atUs <= fault!.atUs && isReplaced && wasEmpty ? drain : undefined;
}

export function flawText(flaw: Flaw, { fault }: Attempt, language: Language): string {
  const t = translate('status', language);
  if (flaw.reason === 'preparing') return t('zero.flaw.preparing', { count: flaw.count });
  if (flaw.reason !== 'load') return t(`zero.flaw.${flaw.reason}`, { node: nodesOf(fault!) });
  return t(fault ? 'zero.flaw.load' : 'zero.flaw.lowLoad', {
    from: formatNumber(flaw.from),
    to: formatNumber(flaw.to),
  });
}

/** The challenge, before the user has acted. */
export function challengeWords({ failed: count, first }: Attempt, language: Language): Words & { eyebrow: string } {
  const t = translate('status', language);
  if (first) {
    const text = t(count === undefined ? 'retry.first' : 'retry.text', { count: count ?? first.failed });
    return { eyebrow: t('retry.eyebrow'), title: t('retry.title'), text: `${text} ${t('retry.prepare')}` };
  }
  const text = compact(count !== undefined && t('zero.toBeat', { count }), t('zero.invitation')).join(' ');
  return { eyebrow: t('zero.name'), title: t('retry.title'), text };
}

/** Why a run was won. Unless that was a drain, the list of changes follows. */
function winText(attempt: Attempt, language: Language): string {
  const t = translate('status', language);
  const [drain, node] = [winningDrain(attempt), nodesOf(attempt.fault!)];
  if (drain) return `${t('zero.drained', { node, count: drain.result!.newPods })} ${t('zero.planned')}`;
  const scales = attempt.changes.filter(({ kind }) => kind === 'scale');
  const added = scales.reduce((sum, { params }) => sum + Number(params['to']) - Number(params['from']), 0);
  return `${added < 0 ? t('zero.fewer') : t('zero.spared', { node })} ${t('zero.changed')}`;
}

/** The verdict on a run that is won or doesn't count. */
export function verdictWords(attempt: Attempt, language: Language): Words & { eyebrow: string } {
  const [t, { flaw }] = [translate('status', language), attempt];
  const text = flaw ? flawText(flaw, attempt, language) : winText(attempt, language);
  return { eyebrow: t('zero.name'), title: t(flaw ? 'zero.void' : 'zero.won'), text };
}
