import type { Process } from '../../engine/index.ts';
import { readAll, type ToolCall } from '../../userland/terminal/index.ts';
import { markGenerated } from '../assembly/generated-secrets.ts';
import type { kubectlIo } from '../kubectl/kubectl-io.ts';
import { type Caller, studentRestrictions } from '../kubectl/run-kubectl.ts';
import { throttle } from '../policies/student-throttle.ts';
import { helmModule } from './lazy.ts';

/** Runs Helm with the connection and the files that kubectl would have. */
export function* helmTool(
  call: ToolCall,
  caller: Caller & ReturnType<typeof kubectlIo>,
  connectionError?: string,
): Process<number> {
  const { runHelm } = yield* helmModule.load();
  const { engine } = caller.client.actor;
  if (caller.student) yield* throttle(engine, caller.student, 'kubectl');
  return yield* runHelm(
    {
      ...caller,
      ...(caller.student && studentRestrictions(caller.student)),
      connectionError,
      variables: call.variables,
      removeFile: (path) => void call.files.remove(call.path(path)),
      makeDirectory: (path) => void call.files.makeDirectory(call.path(path)),
      readInput: () => readAll(call.input),
      onGenerated: (values) => markGenerated(engine, values),
    },
    call.words.slice(1),
  );
}
