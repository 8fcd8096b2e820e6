import type { Behavior } from '../../../protocol/behaviors/behavior.ts';
import type { Listener, ProgramDescription, ProgramIo, ProgramMain } from '../../contracts/programs.ts';
import { Future } from '../../engine/index.ts';
import { placeholderAnswer } from '../../userland/images/placeholder.ts';

/** How long a stand-in runs as an init container or in a Job. */
const TASK_US = 1_000_000;

/**
 * The program that runs instead of an image, whatever the container's command is.
 * Differs: without a behavior, a stand-in uses almost no CPU or memory, calls no other service and answers every HTTP
 * request with 200. With `hostNetwork`, it listens only on the ports that its container declares. It isn't probed until
 * its start-up time is over, so no probe restarts it for starting slowly. Once it passes a probe, the probe isn't
 * repeated until the container hangs or exits.
 */
export function standInProgram(startupUs: number, behavior?: Behavior): ProgramDescription {
  return {
    main: (io) => run(io, startupUs, behavior?.port),
    ports: [],
    anyPort: false,
    onTerminate: { exitCode: 0, afterUs: 0 },
    exec: refuseCommand,
    ...(behavior ? { passesExecProbes: true, requestCpuUs: 100 } : { passesProbesAfterUs: startupUs }),
    memoryBytes: 0,
    cpuMillicores: 1,
  };
}

function* run(io: ProgramIo, startupUs: number, port: number | undefined): ProgramMain {
  const { image, podName, containerPorts = [], isTask } = io.spec;
  io.print(`This is a Kubeglass stand-in for ${image}. The real program isn't running.`);
  yield isTask ? TASK_US : startupUs;
  if (isTask) return 0;
  const answer = placeholderAnswer(io.spec, `Kubeglass stand-in for ${image} on ${podName}\n`);
  const server: Listener = { ports: containerPorts, anyPort: true, grpc: true, answersHttps: true, http: () => answer };
  // Another container of the pod may have one of the declared ports.
  const isListening = port
    ? io.listen({ ...server, ports: [port], anyPort: false })
    : io.listen(server) || io.listen({ ...server, ports: [] });
  if (!isListening) return (io.print(`error: port ${port} is already in use`), 1);
  yield new Future();
  return 0;
}

function* refuseCommand(_command: readonly string[], io: ProgramIo): ProgramMain {
  io.print(`This container is a Kubeglass stand-in for ${io.spec.image}, not the real program. It can't run commands.`);
  const { objectName, podNamespace } = io.spec;
  io.print(`For a shell in its pod, run: kubectl debug -it ${objectName} -n ${podNamespace} --image=nicolaka/netshoot`);
  return 1;
}
