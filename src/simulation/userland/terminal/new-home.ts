import { examples } from './examples.ts';
import { Home } from './home.ts';

/** Creates a new user's home directory, with the example files. */
export const newHome = (): Home => new Home(new Map([...examples].map(([name, text]) => [`examples/${name}`, text])));
