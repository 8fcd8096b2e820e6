import { LazyModule } from '../../../loading/lazy-module.ts';

export const nfsModule = new LazyModule('NFS', () => import('./nfs.ts'));
