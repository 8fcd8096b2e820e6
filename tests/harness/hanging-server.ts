// `kubeglass serve` with the commands of hang.ts, and a shorter limit so that tests don't wait as long.
import { main } from '../../src/hosts/node/main.ts';
import { HangPolicy } from '../../src/protocol/index.ts';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import { CRASH, injectHang } from './hang.ts';
import { plugins } from './server-plugins.ts';

injectHang();
HangPolicy.prototype.limitMs = () => 1_500;
const execute = Reflect.get(Cluster.prototype, 'execute');
Cluster.prototype.execute = function (command, onResult) {
  if (command.type === 'terminal' && command.input === `${CRASH}\n`) throw new Error('injected crash');
  execute.call(this, command, onResult);
};
await main(process.argv.slice(2), '', plugins);
