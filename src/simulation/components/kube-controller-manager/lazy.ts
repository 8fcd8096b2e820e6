import { LazyModule } from '../../loading/lazy-module.ts';

/** The sync logic of the controllers that the opening cluster gives no work. Their informers and queues always run. */
export const controllersModule = new LazyModule('more controllers', () => import('./rare-controllers.ts'));
