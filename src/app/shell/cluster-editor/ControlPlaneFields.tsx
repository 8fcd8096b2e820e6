import {
  controlPlaneSizes,
  etcdSizes,
  ipvsSchedulers,
  networkPlugins,
  proxyModes,
  runtimes,
} from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { Select } from '../../ui/index.ts';
import { Check } from '../../ui/Check.tsx';
import { CloudFields } from './CloudFields.tsx';
import { Field } from '../../ui/Field.tsx';
import type { Scenario } from './useScenario.ts';
import { shown, type ScenarioDraft } from './scenario-draft.ts';

interface Props {
  readonly scenario: Scenario;
  readonly written: ScenarioDraft;
}

/** Control plane and cluster-wide settings. */
export function ControlPlaneFields({ scenario, written }: Props) {
  const { t } = useTexts('topology');
  const control = written.controlPlane ?? {};
  return (
    <section className="build__part" aria-label={t('controlPlane')}>
      <h3 className="build__title">{t('controlPlane')}</h3>
      <div className="build__row">
        <Field
          label={t('groupName')}
          mono
          usual="control-plane"
          value={shown(control.name)}
          problem={scenario.problemAt('controlPlane.name')}
          onChange={(text) => scenario.set(['controlPlane', 'name'], text || undefined)}
        />
        <Field
          label={t('zone')}
          mono
          usual="zone-a"
          value={shown(control.zone)}
          problem={scenario.problemAt('controlPlane.zone')}
          onChange={(text) => scenario.set(['controlPlane', 'zone'], text || undefined)}
        />
      </div>
      <Sizes scenario={scenario} written={written} />
      <ProxyMode scenario={scenario} written={written} />
      <NetworkPlugin scenario={scenario} written={written} />
      <AddOns scenario={scenario} written={written} />
    </section>
  );
}

/** Fields for replica counts and the container runtime. */
function Sizes({ scenario, written }: Props) {
  const { t } = useTexts('topology');
  const control = written.controlPlane ?? {};
  const replicas = control.replicas === 3 ? 3 : 1;
  return (
    <>
      <div className="build__choice">
        <span aria-hidden="true">{t('replicasOfControl')}</span>
        <Select
          label={t('replicasOfControl')}
          value={String(replicas)}
          options={controlPlaneSizes.map((count) => ({
            value: String(count),
            label: count === 1 ? t('controlOne') : t('controlMany', { count }),
          }))}
          onChange={(count) => scenario.set(['controlPlane', 'replicas'], count === '1' ? undefined : Number(count))}
        />
      </div>
      <div className="build__choice">
        <span aria-hidden="true">{t('etcdMembers')}</span>
        <Select
          label={t('etcdMembers')}
          value={shown(control.etcdMembers) || shown(replicas)}
          options={etcdSizes
            .filter((count) => count >= replicas)
            .map((count) => ({ value: String(count), label: count === 1 ? t('etcdOne') : t('etcdMany', { count }) }))}
          onChange={(count) =>
            scenario.set(['controlPlane', 'etcdMembers'], count === String(replicas) ? undefined : Number(count))
          }
        />
      </div>
      <div className="build__choice">
        <span aria-hidden="true">{t('runtime')}</span>
        <Select
          label={t('runtime')}
          value={shown(written.runtime) || runtimes[0]}
          options={runtimes.map((value) => ({ value, label: value }))}
          onChange={(runtime) => scenario.set(['runtime'], runtime === runtimes[0] ? undefined : runtime)}
        />
      </div>
    </>
  );
}

function AddOns({ scenario, written }: Props) {
  const { t } = useTexts('topology');
  return (
    <>
      <Check
        label={t('controlNode')}
        checked={written.controlPlane?.node !== false}
        onChange={(node) => scenario.set(['controlPlane', 'node'], node)}
      />
      <Check
        label={t('storage')}
        checked={written.storage === true}
        onChange={(storage) => scenario.set(['storage'], storage || undefined)}
      />
      <Check
        label={t('metrics')}
        checked={written.metrics === true}
        onChange={(metrics) => scenario.set(['metrics'], metrics || undefined)}
      />
      <Check
        label={t('dns')}
        checked={written.dns === true || written.dns === 'control-plane'}
        onChange={(dns) => scenario.set(['dns'], dns || undefined)}
      />
      <Check
        label={t('ingress')}
        checked={written.ingress === true}
        onChange={(ingress) => scenario.set(['ingress'], ingress || undefined)}
      />
      {written.ingress === true && <Note about="ingressNginx" />}
      <Check
        label={t('gateway')}
        checked={written.gateway === true}
        onChange={(gateway) => scenario.set(['gateway'], gateway || undefined)}
      />
      <CloudFields scenario={scenario} written={written} />
      <Check
        label={t('hollow')}
        checked={written.hollow === true}
        onChange={(hollow) => scenario.set(['hollow'], hollow || undefined)}
      />
    </>
  );
}

/** Only IPVS mode has a scheduler setting. It's invalid in the other modes. */
function ProxyMode({ scenario, written }: Props) {
  const { t } = useTexts('topology');
  const mode = shown(written.proxyMode) || proxyModes[0];
  const choose = (chosen: string): void => {
    if (chosen !== 'ipvs' && written.ipvsScheduler !== undefined) scenario.set(['ipvsScheduler'], undefined);
    scenario.set(['proxyMode'], chosen === proxyModes[0] ? undefined : chosen);
  };
  return (
    <>
      <div className="build__choice">
        <span aria-hidden="true">{t('proxyMode')}</span>
        <Select
          label={t('proxyMode')}
          value={mode}
          options={proxyModes.map((value) => ({ value, label: value === 'userspace' ? t('userspace') : value }))}
          onChange={choose}
        />
        {mode === 'ipvs' && (
          <Select
            label={t('ipvsScheduler')}
            value={shown(written.ipvsScheduler) || ipvsSchedulers[0]}
            options={ipvsSchedulers.map((value) => ({ value, label: t(`schedulers.${value}`) }))}
            onChange={(value) => scenario.set(['ipvsScheduler'], value === ipvsSchedulers[0] ? undefined : value)}
          />
        )}
      </div>
      {mode === 'ipvs' && <Note about="ipvs" />}
    </>
  );
}

function Note({ about }: { readonly about: 'ingressNginx' | 'ipvs' }) {
  const { t } = useTexts('versions');
  return <p className="build__hint">{t(about)}</p>;
}

function NetworkPlugin({ scenario, written }: Props) {
  const { t } = useTexts('topology');
  return (
    <div className="build__choice">
      <span aria-hidden="true">{t('networkPlugin')}</span>
      <Select
        label={t('networkPlugin')}
        value={shown(written.networkPlugin) || networkPlugins[0]}
        options={networkPlugins.map((value) => ({ value, label: t(`networkPlugins.${value}`) }))}
        onChange={(plugin) => scenario.set(['networkPlugin'], plugin === networkPlugins[0] ? undefined : plugin)}
      />
    </div>
  );
}
