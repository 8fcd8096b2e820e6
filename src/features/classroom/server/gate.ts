import type { IncomingMessage } from 'node:http';
import { failure, type Status } from '../../../simulation/cluster/api.ts';
import { isAnswer } from './polls.ts';
import { TOO_FAST } from './allowance.ts';
import type { Classroom } from './classroom.ts';
import { memberOf } from './member.ts';

const FOR_EVERYONE = /^(?:GET \/kubeglass\/v1\/(?:viewer|class)|POST \/kubeglass\/v1\/class\/join)(?:\?|$)/;
const FOR_STUDENTS =
  /^(?:GET \/kubeglass\/v1\/(?:deck|polls\/[\w-]+|class\/(?:kubeconfig|shops\/history))|(?:PUT|DELETE) \/kubeglass\/v1\/class\/progress)(?:\?|$)/;

const forbid = (message: string): Status => failure(403, 'Forbidden', message, {});

/** Whether the router will see a path below /kubeglass, which it does after decoding it and resolving `..`. */
function isControl(url: string): boolean {
  try {
    return decodeURIComponent(new URL(url, 'http://localhost').pathname).includes('/kubeglass/');
  } catch {
    return true;
  }
}

/** Why a request isn't allowed in a class, or undefined if it is. `isApi` is true for the Kubernetes API. */
export function classRefusal(classroom: Classroom, incoming: IncomingMessage, isApi: boolean): Status | undefined {
  const member = memberOf(incoming);
  const { method = '', url = '' } = incoming;
  if (member.role === 'teacher') return undefined;
  if (!isApi && !isControl(url) && (method === 'GET' || method === 'HEAD')) return undefined;
  if (!classroom.allowanceOf(member).requests.take()) return failure(429, 'TooManyRequests', TOO_FAST, {});
  const request = `${method} ${url}`;
  if (FOR_EVERYONE.test(request)) return undefined;
  if (!isApi && !FOR_STUDENTS.test(request) && !isAnswer(method, url)) return forbid('only the teacher can do this in a class');
  return member.role === 'student' ? undefined : forbid("you aren't in this class; join it in the page first");
}
