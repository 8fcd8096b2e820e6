import { LazyModule } from '../../loading/lazy-module.ts';

export const raftModule = new LazyModule('Raft', () => import('./cluster-member.ts'));
