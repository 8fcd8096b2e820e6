import { LazyModule } from '../../loading/lazy-module.ts';

/** The API server loads this before it writes a CronJob, so a handler that sees one change can use it. */
export const cronModule = new LazyModule('cron schedules', () => import('./cron.ts'));
