import { useStore } from 'zustand';
import { paragraphs } from '../../../app/guide/document/model.ts';
import { firstSentences, type StatusDocument } from '../../../app/guide/status/model.ts';
import { StatusView } from '../../../app/guide/status/StatusView.tsx';
import { formatElapsed } from '../../../app/guide/document/elapsed.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { actionLabel } from '../../../app/kit/faults/index.ts';
import { store } from '../../../app/state/index.ts';
import { useSnapshot } from '../../../app/views/drawing/snapshot.ts';
import { failedIn } from '../../lesson/logic/index.ts';
import { loggedMoves } from '../logic/move-log.ts';
import { endedTurn } from './played.ts';

const MAX_MOVES = 40;

/** After a role: the faults that were hidden, and who did what, including what Kubernetes does next. */
export function HandedBack() {
  const { t } = useTexts('roles');
  const name = useTexts('roleMenu').t('lesson');
  const { fromUs = 0, toUs = 0 } = useStore(endedTurn) ?? {};
  const { world, tallies, atUs: nowUs } = useSnapshot();
  const faults = store().session.file.commands.flatMap(({ atUs, command }) => {
    if (command.type !== 'fault' || atUs < fromUs || atUs > toUs || /kube-(sched|contr)/.test(String(command.target)))
      return [];
    const { fault } = command;
    const target = [command.target].flat().join(', ');
    const isKnown = fault === 'power-off' || (fault === 'cut' && !command.peer);
    return { atUs, text: `**${isKnown ? t(`report.${fault}`, { target }) : actionLabel({ fault, target })}**` };
  });
  const moves = loggedMoves(world.between(fromUs, nowUs));
  const events = [
    ...faults,
    ...moves
      .slice(0, MAX_MOVES)
      .map(({ atUs, kind, isByUser, ...names }) => ({ atUs, text: t(`${isByUser ? 'log' : 'done'}.${kind}`, names) })),
    { atUs: toUs, text: `**${t('report.handedBack')}**` },
  ].sort((one, other) => one.atUs - other.atUs);
  const requests = tallies.between(fromUs, toUs);
  const summary = [
    t('report.moves', { count: moves.filter(({ isByUser }) => isByUser).length }),
    requests.length > 0 ? t('report.failed', { count: failedIn(requests) }) : '',
  ];
  const entries = events.map(({ atUs, text }) => ({ time: formatElapsed(atUs, fromUs), text }));
  const more = moves.length > MAX_MOVES ? t('report.more', { count: moves.length - MAX_MOVES }) : undefined;
  const document: StatusDocument = {
    label: name,
    id: 'handed back',
    cause: { text: name },
    headline: t('report.title'),
    sentences: firstSentences(...summary),
    body: { notice: [{ kind: 'timeline', label: t('report.title'), entries }, ...paragraphs(more)] },
    footer: { primary: { label: t('report.close'), run: () => endedTurn.setState(undefined, true) } },
  };
  return <StatusView document={document} />;
}
