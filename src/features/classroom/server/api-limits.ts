import { failure, isStatusFailure, type Status } from '../../../simulation/cluster/api.ts';
import type { Line, LineLimits } from '../../../hosts/node/line.ts';
import type { ServerHost } from '../../../hosts/node/server-host.ts';
import { TOO_FAST } from './allowance.ts';
import type { Classroom } from './classroom.ts';

/** Helm and kubectl's discovery send a few dozen requests at once. */
const MAX_OPEN_REQUESTS = 50;
const PAUSED = 'the teacher has paused the cluster; try again when it is running';
const READS: readonly string[] = ['get', 'list', 'watch'];

/** Limits the API requests of students' own clients, and records their writes. */
export function studentApiLimits(serverHost: ServerHost, classroom: Classroom): LineLimits {
  const allowanceOf = (id: string) => classroom.allowanceOf({ role: 'student', id });
  const isStudent = (user: string): boolean => !!classroom.find(user) || classroom.store.state.removed.includes(user);
  return {
    appliesTo: isStudent,
    admit(line: Line, request): Status | undefined {
      if (!classroom.find(line.user)) return failure(401, 'Unauthorized', 'Unauthorized', {});
      if (serverHost.paused) return failure(503, 'ServiceUnavailable', PAUSED, {});
      const allowance = allowanceOf(line.user);
      const { lines } = allowance;
      for (const open of lines) if (open.ended) lines.delete(open);
      const problem = lines.size >= MAX_OPEN_REQUESTS ? TOO_FAST : allowance.log(request);
      if (problem !== undefined) return failure(429, 'TooManyRequests', problem, {});
      lines.add(line);
      if ('verb' in request && !READS.includes(request.verb)) {
        const finish = classroom.record(line.user, { type: 'api', call: 0, request });
        // The answer comes in the middle of a simulation step, where no other command can start.
        line.onAnswer = ({ body }) => queueMicrotask(() => finish(isStatusFailure(body) ? (body.message ?? '') : ''));
      }
      return undefined;
    },
    admitInput: (line, data) => allowanceOf(line.user).log({ type: 'input', call: line.number, data }),
  };
}
