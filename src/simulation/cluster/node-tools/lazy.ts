import { LazyModule } from '../../loading/lazy-module.ts';

export const kubeadmModule = new LazyModule('kubeadm', () => import('../../components/kubeadm/index.ts'));
