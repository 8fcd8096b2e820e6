import { ingressNginx, metricsServer } from './add-ons.ts';
import { mysql, postgresql, redis } from './databases.ts';
import { nginx } from './nginx.ts';
import type { BuiltInChart } from './substitute.ts';

export const builtInCharts: readonly BuiltInChart[] = [nginx, redis, postgresql, mysql, ingressNginx, metricsServer];
