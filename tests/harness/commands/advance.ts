import { type Command, duration } from '../command.ts';

/** `advance 60s` advances virtual time. */
export const advance: Command = {
  name: 'advance',
  run(world, [text]) {
    world.advance(duration(text));
    return '';
  },
};
