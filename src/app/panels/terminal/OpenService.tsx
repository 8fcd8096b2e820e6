import { useState } from 'react';
import { useStore } from 'zustand';
import { isPoweredOff, nodeAddress } from '../../../read-cluster/nodes.ts';
import { isReady, splitObjectKey } from '../../../read-cluster/objects.ts';
import { selectorOf } from '../../../read-cluster/selectors.ts';
import { useTexts } from '../../i18n/index.ts';
import { balancerAddress, portsOf } from '../../../read-cluster/endpoints.ts';
import { namespaceFlag, store } from '../../state/index.ts';
import { Button } from '../../ui/index.ts';
import { forwardAndOpen, openInBrowser } from './browse.ts';
import './tabs.css';

/** The address of a Ready node that has power, preferably a worker. */
function reachableAddress(): string | undefined {
  const { world } = store();
  const nodes = [...world.tables.objects].filter(
    ([key, record]) => key.startsWith('nodes/') && isReady(record) && !isPoweredOff(world, splitObjectKey(key).name),
  );
  const [, node] = nodes.find(([key]) => !key.includes('control-plane')) ?? nodes[0] ?? [];
  return nodeAddress(node);
}

/** Opens a Service in the Browser tab the way a user outside the cluster would: by load balancer, node port or port-forward. */
export function OpenService({ objectKey }: { readonly objectKey: string }) {
  const { t } = useTexts('terminalTabs');
  const [isFull, setFull] = useState(false);
  const service = useStore(store().world.cell('objects', objectKey));
  useStore(store().world.poweredOff.cell(''));
  const first = portsOf(service).find(({ protocol = 'TCP' }) => protocol === 'TCP');
  if (!first) return null;
  const balancer = balancerAddress(service?.object.status);
  const node = first.nodePort && reachableAddress();
  const address = balancer ? `${balancer}:${first.port}` : node && `${node}:${first.nodePort}`;
  // kubectl can't forward to a Service that selects no pods.
  if (!address && !selectorOf(service)) return null;
  const { namespace, name } = splitObjectKey(objectKey);
  const scheme = first.port === 443 ? 'https' : 'http';
  const command = `kubectl port-forward${namespaceFlag(namespace)} svc/${name} :${first.port}`;
  const open = (): void =>
    address ? openInBrowser(`${scheme}://${address}`) : setFull(!forwardAndOpen(command, scheme));
  return (
    <div className="open-service">
      <Button onClick={open}>{t('openService')}</Button>
      <p className="soft">
        {t(balancer ? 'viaBalancer' : address ? 'viaNodePort' : 'viaForward')} <code>{address || command}</code>
      </p>
      {isFull && <p role="alert">{t('full')}</p>}
    </div>
  );
}
