import { useState } from 'react';
import { askServer } from '../server-request.ts';

export type Send = (step: 'start' | 'fail' | 'skip' | 'again' | 'end', body?: object) => void;

/** Sends the teacher's steps. A step that came too late for its phase, as after a double click, isn't a failure. */
export function useSteps() {
  const [status, setStatus] = useState<'idle' | 'sending' | 'failed'>('idle');
  const send: Send = (step, body = {}) => {
    setStatus('sending');
    void askServer('POST', `class/shops/${step}`, body).then((response) =>
      setStatus(response.ok || response.status === 409 ? 'idle' : 'failed'),
    );
  };
  return { send, isSending: status === 'sending', hasFailed: status === 'failed' };
}
