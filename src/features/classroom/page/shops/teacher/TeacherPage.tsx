import { useState } from 'react';
import type { ShopsView } from '../../../../../protocol/host/class-shops.ts';
import { useTexts } from '../../../../../app/i18n/index.ts';
import { Button } from '../../../../../app/ui/index.ts';
import { JoinCode } from '../../JoinCode.tsx';
import { HideNames } from '../../wall/names.tsx';
import { Countdown, Loading } from '../parts.tsx';
import { PodLegend } from '../Placement.tsx';
import { pairOf, rewound } from '../status.ts';
import { useSteps } from '../steps.ts';
import { useHistory } from '../useHistory.ts';
import { RoundCause } from './RoundCause.tsx';
import { Comparison } from './Comparison.tsx';
import { Header } from './Header.tsx';
import { Rewind } from './Rewind.tsx';
import { Selection, ShopWall } from './ShopWall.tsx';
import { Steps } from './Steps.tsx';
import './teacher.css';

/** What the teacher projects. Selecting, comparing and rewinding change only this page. */
export function TeacherPage({ shops: live, code }: { readonly shops: ShopsView; readonly code: string }) {
  const { t } = useTexts('shops');
  const { send, isSending, hasFailed } = useSteps();
  const history = useHistory(live);
  const [pastIndex, setPastIndex] = useState<number>();
  const [selected, setSelected] = useState<readonly string[]>([]);
  const [pair, setPair] = useState<readonly string[]>();
  // It stays when the first student has joined, because the others are still scanning it.
  const [showsCode, setShowsCode] = useState(live.entries.length === 0);
  const past = pastIndex === undefined ? undefined : history[pastIndex];
  const shops = past ? rewound(live, past) : live;
  const { phase, entries } = live;
  const hasShops = phase !== 'interrupted' && entries.length > 0;
  const toggle = (id: string): void =>
    setSelected(selected.includes(id) ? selected.filter((one) => one !== id) : [...selected.slice(-1), id]);
  if (phase === 'loading') return <Loading />;
  return (
    <main className="shops-teacher">
      <Header
        shops={shops}
        code={code}
        isPast={past !== undefined}
        showsCode={showsCode}
        onToggleCode={() => setShowsCode(!showsCode)}
      />
      {hasShops && !pair && <RoundCause shops={shops} onFail={(node) => send('fail', { node })} />}
      <div className="shops-teacher__body">
        {hasShops && !pair && <ShopWall shops={shops} selected={selected} onSelect={toggle} />}
        {hasShops && pair && <Comparison shops={shops} history={history} pair={pair} onChange={setPair} />}
        {showsCode && <JoinCode code={code} />}
      </div>
      {hasShops && !pair && <Selection shops={shops} id={selected.at(-1)} />}
      {pair && phase === 'result' && <b className="shops-teacher__selection">{t(`rounds.${live.round}.takeaway`)}</b>}
      {hasShops && (
        <div className="shops-teacher__row">
          <PodLegend shops={shops} />
          {phase === 'failure' && <Countdown shops={shops} />}
          {history.length > 1 && (
            <Rewind shops={shops} last={history.length - 1} index={pastIndex} onChange={setPastIndex} />
          )}
        </div>
      )}
      {hasFailed && (
        <p className="class__problem" role="alert">
          {t('unreachable')}
        </p>
      )}
      <Steps shops={live} send={send} isSending={isSending}>
        {hasShops && phase !== 'prepare' && (
          <Button onClick={() => setPair(pair ? undefined : pairOf(live, selected))}>
            {t(pair ? 'compare.close' : 'compare.open')}
          </Button>
        )}
        <HideNames />
      </Steps>
    </main>
  );
}
