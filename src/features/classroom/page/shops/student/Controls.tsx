import type { ShopEntry, ShopSettings, ShopsView } from '../../../../../protocol/host/class-shops.ts';
import { useTexts } from '../../../../../app/i18n/index.ts';
import { Button } from '../../../../../app/ui/index.ts';
import { usageOf } from '../../../logic/shops/controls.ts';
import { POD_CPU, ROUNDS } from '../../../logic/shops/rounds.ts';
import { PodMark } from '../Placement.tsx';
import type { Changes } from './useChanges.ts';

interface ControlsProps {
  readonly shops: ShopsView;
  readonly entry: ShopEntry;
  readonly changes: Changes;
}

export function Controls({ shops: { round, phase, moment }, entry: { id, setup }, changes }: ControlsProps) {
  const { t } = useTexts('shops');
  const { settings, error, isLocked, change } = changes;
  if (!settings) return <p role="status">{t('own.creating')}</p>;
  const { quota, controls } = ROUNDS[round];
  const { pods, cpu } = usageOf(moment.shops[id]?.pods ?? []);
  const problem = isLocked ? '' : error || (setup?.problem && t(`problems.${setup.problem}`, { ...setup.culprit }));
  return (
    <fieldset className="card shop-controls" disabled={isLocked} aria-label={t('controls.title')}>
      {isLocked && <p className="shop-controls__locked">{t(phase === 'prepare' ? 'own.paused' : 'own.locked')}</p>}
      {controls.map((name) => (
        <Control
          key={name}
          name={name}
          value={settings[name]}
          isAutomatic={name === 'shop' && settings.autoscaler}
          onChange={(value) => change({ [name]: value })}
        />
      ))}
      <p className={problem ? 'class__problem' : undefined} role={problem ? 'alert' : undefined}>
        {problem ||
          t(quota.cpu ? 'quota.both' : 'quota.pods', { pods, cpu, maxPods: quota.pods, maxCpu: quota.cpu ?? 0 })}
      </p>
    </fieldset>
  );
}

interface ControlProps {
  readonly name: keyof ShopSettings;
  readonly value: number | boolean;
  /** The autoscaler would undo a change. */
  readonly isAutomatic?: boolean;
  readonly onChange: (value: number | boolean) => void;
}

export function Control({ name, value, isAutomatic = false, onChange }: ControlProps) {
  const { t } = useTexts('shops');
  const label = t(`controls.${name}`);
  if (name === 'liveness' || name === 'readiness' || name === 'autoscaler')
    return (
      <label>
        <span>
          {label} <small>{t(`controls.about.${name}`)}</small>
        </span>
        <input type="checkbox" checked={value === true} onChange={({ target }) => onChange(target.checked)} />
      </label>
    );
  const [amount, step] = [Number(value), name === 'cpu' ? POD_CPU : 1];
  return (
    <div role="group" aria-label={label}>
      <span>
        {name !== 'cpu' && <PodMark app={name} />} {label} {isAutomatic && <small>{t('controls.automatic')}</small>}
      </span>
      <Button
        aria-label={t('controls.less', { label })}
        disabled={isAutomatic || amount <= step}
        onClick={() => onChange(amount - step)}
      >
        −
      </Button>
      <output>{name === 'cpu' ? `${amount}m` : amount}</output>
      <Button aria-label={t('controls.more', { label })} disabled={isAutomatic} onClick={() => onChange(amount + step)}>
        +
      </Button>
    </div>
  );
}
