import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../app/i18n/index.ts';
import type { SlotProps } from '../../../app/feature-api/feature.ts';
import { Card } from '../../../app/stage/components/Card.tsx';
import { hasQueueRow } from '../../../app/stage/layout/played.ts';
import { pageState, store, viewUs } from '../../../app/state/index.ts';
import { Menu } from '../../../app/ui/index.ts';
import { completeFocusRequest } from '../../../app/ui/pending-focus.ts';
import { useSnapshot } from '../../../app/views/drawing/snapshot.ts';
import { inputsOf } from '../logic/inputs.ts';
import { ControllerActions } from './ControllerActions.tsx';
import { roleItems } from './played.ts';
import { SchedulerActions } from './SchedulerActions.tsx';
import { lastRequest } from './send-move.ts';
import './roles.css';

/** The API server's bar names a request for this long. */
const SHOWN_US = 15_000_000;

/** A component's card while the user does its job. It draws only API objects. */
export function PlayedCard({ actor, width, height }: SlotProps['playedCard']) {
  const { t } = useTexts('roles');
  const { world, atUs } = useSnapshot();
  useStore(pageState, ({ isWatching }) => isWatching);
  useStore(store().lesson, ({ awaitsRound }) => awaitsRound);
  const menu = useRef<HTMLButtonElement>(null);
  // A lesson keeps the focus in its guide.
  useEffect(() => void (store().activity.current.lesson ?? completeFocusRequest(menu.current)), []);
  const name = actor.split('/')[1]!;
  const props = { inputs: inputsOf(world.tables), width, height };
  const isScheduler = name === 'kube-scheduler';
  const aside = (
    <Menu items={roleItems({ kind: 'actor', key: actor })} align="end">
      <button ref={menu} type="button" className="tag role-you" aria-label={`${name}: ${t('you')}`}>
        {t('you')} ▾
      </button>
    </Menu>
  );
  return (
    <Card
      subject={actor}
      title={isScheduler && !hasQueueRow(props) ? 'scheduler' : name}
      icon={null}
      className="role-card"
      {...{ width, height, aside }}
    >
      {isScheduler ? <SchedulerActions {...props} /> : <ControllerActions {...props} nowUs={atUs} />}
    </Card>
  );
}

/** The user's last request, on the API server's bar. */
export function PlayedRequest({ width }: SlotProps['playedRequest']) {
  const { t } = useTexts('roles');
  const last = useStore(lastRequest);
  const isRecent = useStore(
    store().playback,
    (state) => !!last && viewUs(state) >= last.atUs && viewUs(state) < last.atUs + SHOWN_US,
  );
  const request = width < 560 ? last?.request.replace(/(?<=\/pods\/)[^/]+/, '…') : last?.request;
  return (
    <span className="api-server__role" role="status">
      {isRecent ? <b>{`${request} → ${last!.response}`}</b> : t('api')}
    </span>
  );
}
