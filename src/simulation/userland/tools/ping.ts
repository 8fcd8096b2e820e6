import type { ProgramMain } from '../../contracts/programs.ts';
import type { ContainerCall } from './call.ts';
import { optionsOf } from './options.ts';
import { SECOND_US } from './reach.ts';
import { resolve } from './resolver.ts';

/**
 * `ping -c 3 10.244.1.2` checks whether a machine or pod is reachable. A Service's cluster IP is virtual and doesn't
 * respond. Source: busybox 1.36 networking/ping.c (behavior only).
 */
export function* ping(call: ContainerCall): ProgramMain {
  let isInterrupted = false;
  const release = call.input.isTerminal ? call.world.stdin?.onInterrupt(() => (isInterrupted = true)) : undefined;
  try {
    return yield* pingUntil(call, () => isInterrupted);
  } finally {
    release?.();
  }
}

function* pingUntil({ words, out, err, io }: ContainerCall, isInterrupted: () => boolean): ProgramMain {
  const { options, rest } = optionsOf(words, 'cwWisItp');
  const [name] = rest;
  if (name === undefined) return (err('Usage: ping [OPTIONS] HOST\n'), 1);
  const ip = yield* resolve(io, name);
  if (ip === undefined) return (err(`ping: bad address '${name}'\n`), 1);
  out(`PING ${name} (${ip}): 56 data bytes\n`);
  if (!io.identity().bounding.has('NET_RAW')) return (err('ping: permission denied (are you root?)\n'), 1);
  const count = Number(options.get('c') ?? Infinity);
  const waitUs = Number(options.get('W') ?? '1') * SECOND_US;
  const times: number[] = [];
  let sent = 0;
  for (const beganUs = io.nowUs(); sent < count && !isInterrupted();) {
    if (options.has('w') && io.nowUs() - beganUs >= Number(options.get('w')) * SECOND_US) break;
    const atUs = io.nowUs();
    // An open port and a refused connection both show that the host is up.
    const answer = yield* io.request(ip, 0, 'TCP', '', waitUs);
    const tookUs = io.nowUs() - atUs + 40 + io.random(60);
    sent++;
    if (answer.outcome === 'open' || answer.outcome === 'refused') {
      times.push(tookUs);
      out(`64 bytes from ${ip}: seq=${sent - 1} ttl=63 time=${millis(tookUs)} ms\n`);
    }
    const restUs = atUs + SECOND_US - io.nowUs();
    if (sent < count && restUs > 0) yield restUs;
  }
  const lost = sent === 0 ? 0 : Math.floor(((sent - times.length) * 100) / sent);
  out(
    `\n--- ${name} ping statistics ---\n${sent} packets transmitted, ${times.length} packets received, ${lost}% packet loss\n`,
  );
  if (times.length === 0) return 1;
  const sum = times.reduce((total, time) => total + time, 0);
  const [least, most] = [times.reduce((a, b) => (a < b ? a : b)), times.reduce((a, b) => (a > b ? a : b))];
  out(`round-trip min/avg/max = ${millis(least)}/${millis(Math.floor(sum / times.length))}/${millis(most)} ms\n`);
  return 0;
}

const millis = (us: number): string => `${Math.floor(us / 1_000)}.${String(us % 1_000).padStart(3, '0')}`;
