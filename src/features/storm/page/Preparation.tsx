import { useState } from 'react';
import { useStore } from 'zustand';
import { linesBetween, millicoresOf, type Plan, planOf, precautions } from '../logic/plan.ts';
import { costOf } from '../logic/score.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { freeName } from '../../../app/state/commands/free-name.ts';
import { store } from '../../../app/state/index.ts';
import { Dialog } from '../../../app/ui/Dialog.tsx';
import { Button, Slider } from '../../../app/ui/index.ts';

const MAX_REPLICAS = 20;
const MAX_NEW_NODES = 3;

/** A form for the shop's replicas, nodes and settings. It shows their cost and runs the equivalent commands. */
export function Preparation({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTexts('storm');
  const { world } = store();
  const shop = useStore(world.cell('objects', 'deployments/default/shop'));
  const budget = useStore(world.cell('objects', 'poddisruptionbudgets/default/shop'));
  return (
    <Dialog open onClose={onClose} title={t('prepare')} text={t(shop ? 'plan.rules' : 'plan.noShop')}>
      {shop ? (
        <Choices now={planOf(shop, budget !== undefined)} onClose={onClose} />
      ) : (
        <Button onClick={onClose}>{t('plan.close')}</Button>
      )}
    </Dialog>
  );
}

function Choices({ now, onClose }: { readonly now: Plan; readonly onClose: () => void }) {
  const { t } = useTexts('storm');
  const currentNodes = useStore(store().world.machinesByRole.cell('worker')).length;
  const [changes, setChanges] = useState<Partial<Plan>>({});
  const [machines, setMachines] = useState(currentNodes);
  const plan = { ...now, ...changes };
  const lines = linesBetween(now, plan);
  const cost = costOf({ pods: plan.copies, millicores: plan.copies * millicoresOf(plan), machines });
  const apply = (): void => {
    applyPlan(lines, machines - currentNodes);
    onClose();
  };
  return (
    <div className="preparation">
      <Amount
        label={t('plan.replicas')}
        value={plan.copies}
        min={1}
        max={Math.max(MAX_REPLICAS, now.copies)}
        onChange={(copies) => setChanges({ ...changes, copies })}
      />
      <Amount
        label={t('plan.nodes')}
        value={machines}
        min={currentNodes}
        max={currentNodes + MAX_NEW_NODES}
        onChange={setMachines}
      />
      {precautions.map((name) => (
        <label key={name} className="check preparation__choice">
          <input
            type="checkbox"
            checked={plan[name]}
            onChange={({ target }) => setChanges({ ...changes, [name]: target.checked })}
          />
          <b>{t(`precautions.${name}.title`)}</b>
          <small>{t(`precautions.${name}.about`)}</small>
        </label>
      ))}
      <details>
        <summary>{t('plan.lines')}</summary>
        <pre className="card--well mono">{lines.join('\n') || t('plan.noLines')}</pre>
      </details>
      <div className="dialog__buttons">
        <output>{t('plan.cost', { coins: cost.toFixed(1) })}</output>
        <Button onClick={onClose}>{t('plan.close')}</Button>
        <Button look="primary" disabled={lines.length === 0 && machines === currentNodes} onClick={apply}>
          {t('plan.apply')}
        </Button>
      </div>
    </div>
  );
}

function Amount(props: Parameters<typeof Slider>[0]) {
  return (
    <div className="preparation__amount">
      <b>{props.label}</b>
      <Slider {...props} />
      <b className="mono">{props.value}</b>
    </div>
  );
}

/** Sends everything at once, so that nothing is lost if the user starts the storm right away. */
function applyPlan(lines: readonly string[], newMachines: number): void {
  const taken = new Set(store().world.tables.machines.keys());
  for (let count = 0; count < newMachines; count++) {
    const target = freeName(taken, 'node', 1);
    taken.add(target);
    void store().actAndNotify({ type: 'fault', fault: 'add-node', target }, `fault add-node ${target}`);
  }
  for (const line of lines) void store().actAndNotify({ type: 'kubectl', line }, line);
}
