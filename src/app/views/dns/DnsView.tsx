import { useMemo, useState } from 'react';
import { keyOf } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { workloadLabel } from '../../../read-cluster/pod-names.ts';
import { Select } from '../../ui/index.ts';
import { ExampleButton } from '../stored-state/DataControls.tsx';
import { Controls, EmptyNamespace, EmptyView, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import { useSnapshot } from '../drawing/snapshot.ts';
import { SendForm } from '../network/SendForm.tsx';
import { dnsFigure } from './draw.ts';
import { areWithheld, dnsFacts } from './facts.ts';

const EXAMPLE = `apiVersion: v1
kind: Pod
metadata: {name: dns-test}
spec:
  containers:
  - name: lookup
    image: nginx:1.27
    command: [sh, -c, 'while true; do getent hosts kubernetes.default.svc.cluster.local; sleep 10; done']
`;

/** The queries that a pod sends for one name, and the load on CoreDNS. */
export function DnsView({ room }: ViewProps) {
  const { t } = useTexts('dnsView');
  const snapshot = useSnapshot();
  const { world, atUs } = snapshot;
  const [chosen, choose] = useState<Parameters<typeof dnsFacts>[1]>();
  const facts = useMemo(() => dnsFacts(snapshot, chosen), [snapshot, chosen]);
  const figure = useMemo(() => facts && dnsFigure(world, facts), [world, facts]);
  if (!facts && areWithheld(world)) return <EmptyView text={t('withheld')} />;
  if (!facts && world.object('pods/default/dns-test')) return <EmptyView text={t('waiting')} />;
  if (!facts || !figure)
    return (
      <EmptyNamespace text={t('empty')}>
        <ExampleButton label={t('example')} manifest={EXAMPLE} />
      </EmptyNamespace>
    );
  const options = facts.askers.map(({ id, pods, lookup: { host, isCommand } }) => ({
    value: id,
    label: t(isCommand ? 'commandOption' : 'option', { name: workloadLabel(world, pods[0]!), host }),
  }));
  return (
    <>
      {snapshot.shown?.length === 0 && (
        <Controls>
          {options.length > 1 && (
            <Select
              className="view-bar__subject"
              label={t('subject')}
              value={facts.asker.id}
              options={options}
              onChange={(id) => choose({ id, atUs })}
            />
          )}
          <SendForm world={world} from={keyOf(facts.asker.pods[0]!)} />
        </Controls>
      )}
      <FittedPicture figure={figure} room={room} />
    </>
  );
}
