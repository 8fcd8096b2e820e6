import { shop, type SessionFile } from '../../src/protocol/index.ts';

/** The demo shop without its users. Its pods have the same names, and a long wait takes about a quarter of the time. */
export const quietShop: SessionFile = {
  ...shop,
  commands: shop.commands.filter(({ command }) => command.type !== 'traffic'),
};
