import { jqModule } from '../lazy.ts';
import { awk } from './awk/awk.ts';
import { instant, type Tool, type ToolCall } from './call.ts';
import { cat } from './cat.ts';
import { withCheckedOptions } from './check-options.ts';
import { cp } from './cp.ts';
import { cut } from './cut.ts';
import { date } from './date.ts';
import { base64, digestSum } from './digests.ts';
import { echo } from './echo.ts';
import { env, printenv } from './env.ts';
import { expr } from './expr.ts';
import { find } from './find.ts';
import { grep } from './grep.ts';
import { gzip } from './gzip.ts';
import { head } from './head.ts';
import { cmp, paste, turned, yes } from './lines.ts';
import { ls } from './ls.ts';
import { chmod, chown } from './chmod.ts';
import { ln } from './ln.ts';
import { mktemp, uname } from './machine.ts';
import { mkdir } from './mkdir.ts';
import { basename, dirname, pwd, realpath, which } from './path-names.ts';
import { printf } from './printf.ts';
import { killByName, pidof } from './processes.ts';
import { ps } from './ps.ts';
import { rm, rmdir } from './rm.ts';
import { asItIs, kill, time, timeout, watch } from './run-others.ts';
import { sed } from './sed.ts';
import { seq } from './seq.ts';
import { sh } from './sh.ts';
import { sleep } from './sleep.ts';
import { sort } from './sort.ts';
import { stat } from './stat.ts';
import { tail } from './tail.ts';
import { tar } from './tar.ts';
import { tee } from './tee.ts';
import { test } from './test.ts';
import { touch } from './touch.ts';
import { tr } from './tr.ts';
import { uniq } from './uniq.ts';
import { wc } from './wc.ts';
import { xargs } from './xargs.ts';

const jq: Tool = function* (call) {
  return yield* (yield* jqModule.load()).jq(call);
};

/** The tools that exist both in containers and on the user's machine. Each has one file and one line here. */
export const sharedTools: ReadonlyMap<string, Tool> = withCheckedOptions<ToolCall>([
  ['[', instant(test)],
  ['ash', sh],
  ['awk', awk],
  ['base64', base64],
  ['basename', instant(basename)],
  ['bash', sh],
  ['cat', cat],
  ['chgrp', instant(chown)],
  ['chmod', instant(chmod)],
  ['chown', instant(chown)],
  ['cmp', cmp],
  ['cp', cp],
  ['cut', cut],
  ['date', instant(date)],
  ['diff', cmp],
  ['dirname', instant(dirname)],
  ['echo', instant(echo)],
  ['egrep', grep],
  ['env', env],
  ['expr', instant(expr)],
  ['false', instant(() => 1)],
  ['fgrep', grep],
  ['find', find],
  ['grep', grep],
  ['gunzip', gzip],
  ['gzip', gzip],
  ['head', head],
  ['jq', jq],
  ['kill', kill],
  ['killall', instant(killByName)],
  ['less', cat],
  ['ln', instant(ln)],
  ['ls', instant(ls)],
  ['md5sum', digestSum],
  ['mkdir', instant(mkdir)],
  ['mktemp', instant(mktemp)],
  ['more', cat],
  ['mv', cp],
  ['nice', asItIs],
  ['nl', turned],
  ['nohup', asItIs],
  ['paste', paste],
  ['pgrep', instant(pidof)],
  ['pidof', instant(pidof)],
  ['pkill', instant(killByName)],
  ['printenv', instant(printenv)],
  ['printf', printf],
  ['ps', instant(ps)],
  ['pwd', instant(pwd)],
  ['readlink', instant(realpath)],
  ['realpath', instant(realpath)],
  ['rev', turned],
  ['rm', instant(rm)],
  ['rmdir', instant(rmdir)],
  ['sed', sed],
  ['seq', seq],
  ['setsid', asItIs],
  ['sh', sh],
  ['sha256sum', digestSum],
  ['sleep', sleep],
  ['sort', sort],
  ['stat', instant(stat)],
  ['sync', instant(() => 0)],
  ['tac', turned],
  ['tail', tail],
  ['tar', tar],
  ['tee', tee],
  ['test', instant(test)],
  ['time', time],
  ['timeout', timeout],
  ['touch', instant(touch)],
  ['tr', tr],
  ['true', instant(() => 0)],
  ['uname', instant(uname)],
  ['uniq', uniq],
  ['watch', watch],
  ['wc', wc],
  ['which', instant(which)],
  ['xargs', xargs],
  ['yes', yes],
  ['zcat', gzip],
]);
