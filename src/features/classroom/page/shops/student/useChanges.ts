import { useEffect, useRef, useState } from 'react';
import type { ShopEntry, ShopSettings, ShopsView } from '../../../../../protocol/host/class-shops.ts';
import type { SimulationCommand } from '../../../../../protocol/index.ts';
import { useTexts } from '../../../../../app/i18n/index.ts';
import { store } from '../../../../../app/state/index.ts';
import { exceededBy, linesFor } from '../../../logic/shops/controls.ts';
import { ROUNDS } from '../../../logic/shops/rounds.ts';
import { shopManifest } from '../../../logic/shops/shop-manifest.ts';

/** After its command has ended, a tapped value stays this long, until the server's view has it. */
const SETTLE_MS = 1_500;
/** An error is about one tap, which changed nothing. */
const ERROR_MS = 8_000;

export type Changes = ReturnType<typeof useChanges>;

/** Runs a student's taps as their own kubectl commands, in order, and shows each new value at once. */
export function useChanges({ round, phase, isPaused, moment }: ShopsView, { id, setup }: ShopEntry) {
  const { t } = useTexts('shops');
  const [tapped, setTapped] = useState<Partial<ShopSettings>>({});
  const [running, setRunning] = useState(0);
  const [line, setLine] = useState('');
  const [error, setError] = useState('');
  const queue = useRef(Promise.resolve());
  useEffect(() => {
    const timer = running === 0 ? setTimeout(() => setTapped({}), SETTLE_MS) : undefined;
    return () => clearTimeout(timer);
  }, [running]);
  useEffect(() => {
    const timer = setTimeout(() => setError(''), ERROR_MS);
    return () => clearTimeout(timer);
  }, [error]);
  const run = (command: SimulationCommand): void => {
    setError('');
    setRunning((count) => count + 1);
    queue.current = queue.current.then(async () => {
      const result = await store()
        .session.command(command)
        .catch(() => undefined);
      if (result?.exitCode !== 0) setError(result?.stderr ?? t('unreachable'));
      setRunning((count) => count - 1);
    });
  };
  const settings = setup && { ...setup.settings, ...tapped };
  return {
    settings,
    /** The command of the last tap. */
    line,
    error,
    isLocked: phase !== 'prepare' || isPaused,
    change(change: Partial<ShopSettings>): void {
      const exceeded = exceededBy(round, settings!, change, moment.shops[id]?.pods ?? []);
      if (exceeded) return setError(t(`quota.over.${exceeded}`, ROUNDS[round].quota));
      const lines = linesFor(change);
      setTapped({ ...tapped, ...change });
      setLine(lines.join('\n'));
      for (const one of lines) run({ type: 'kubectl', line: one });
    },
    startOver(): void {
      setTapped({});
      setLine('');
      run({
        type: 'kubectl',
        line: 'kubectl delete hpa,cronjobs,jobs,daemonsets,statefulsets,deployments,replicasets,pods,services,networkpolicies --all --now',
      });
      run({ type: 'apply', manifest: shopManifest(round) });
    },
  };
}
