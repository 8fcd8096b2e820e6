import type { LayoutInput } from '../../src/app/stage/layout/layout.ts';

/** What the demo shop's stage has apart from its size and its workers. */
export const SHOP_STAGE: Omit<LayoutInput, 'size' | 'workers'> = {
  controlPlanes: ['control-plane'],
  components: ['kube-scheduler', 'kube-controller-manager'],
  etcd: [],
  detailed: false,
  services: ['services/default/shop'],
  users: true,
  expectsUsers: true,
  outside: [],
};
