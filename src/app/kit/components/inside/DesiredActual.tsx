import { useStore } from 'zustand';
import { useTexts } from '../../../i18n/index.ts';
import { type Copies, copiesOf, type ObjectRecord } from '../../../../protocol/index.ts';
import { store } from '../../../state/index.ts';

/** The resource that each controller manages, by controller name. */
const resources: Readonly<Record<string, string>> = {
  deployment: 'deployments',
  replicaset: 'replicasets',
  statefulset: 'statefulsets',
  replicationcontroller: 'replicationcontrollers',
  daemonset: 'daemonsets',
  job: 'jobs',
  disruption: 'poddisruptionbudgets',
  'horizontal-pod-autoscaler': 'horizontalpodautoscalers',
};

/** The status fields with the current and desired counts, for resources that `kubectl get` prints no ratio for. */
const counters: Readonly<Record<string, readonly [have: string, want: string]>> = {
  poddisruptionbudgets: ['currentHealthy', 'desiredHealthy'],
  horizontalpodautoscalers: ['currentReplicas', 'desiredReplicas'],
};

function countsOf(record: ObjectRecord): Copies {
  const status = (record.object['status'] ?? {}) as Readonly<Record<string, number | undefined>>;
  const fields = counters[record.resource];
  if (fields) return { have: status[fields[0]] ?? 0, want: status[fields[1]] ?? 0 };
  return copiesOf(record) ?? { have: 0, want: 0 };
}

const MOST = 20;

const nameOf = (controller: string): string => controller.replace(/-?controller$/, '').replace(/controller$/, '');

export function DesiredActual({ controller }: { readonly controller: string }) {
  const resource = resources[nameOf(controller)] ?? resources[controller];
  return resource === undefined ? null : <Rows resource={resource} />;
}

function Rows({ resource }: { readonly resource: string }) {
  const { t } = useTexts('inside');
  const { world } = store();
  const keys = useStore(world.byResource.cell(resource));
  if (!keys || keys.length === 0) return null;
  return (
    <>
      <h4 className="queue__title">{t('controllers.desired')}</h4>
      <table className="inside__table">
        <thead>
          <tr>
            <th scope="col">{t('controllers.object')}</th>
            <th scope="col" className="inside__number">
              {t('controllers.want')}
            </th>
            <th scope="col" className="inside__number">
              {t('controllers.have')}
            </th>
          </tr>
        </thead>
        <tbody>
          {keys.slice(0, MOST).map((key) => (
            <ObjectRow key={key} id={key} />
          ))}
        </tbody>
      </table>
      {keys.length > MOST && <p className="soft">… {keys.length - MOST}</p>}
    </>
  );
}

function ObjectRow({ id }: { readonly id: string }) {
  const { t } = useTexts('panels');
  const record = useStore(store().world.cell('objects', id));
  if (!record) return null;
  const { want, have } = countsOf(record);
  const name = id.slice(id.indexOf('/') + 1);
  return (
    <tr className={want === have ? '' : 'tone--wait'}>
      <td>
        <button
          type="button"
          className="link"
          aria-label={t('inspector.open', { name })}
          onClick={() => store().selection.getState().select({ kind: 'object', key: id })}
        >
          {name}
        </button>
      </td>
      <td className="inside__number">{want}</td>
      <td className="inside__number">
        {have}
        {want !== have && ' ◔'}
      </td>
    </tr>
  );
}
