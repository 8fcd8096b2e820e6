import { examples } from './examples.ts';
import { Home } from './home.ts';

/** Creates the files of a new user's machine, with the examples. Exam questions often write to `/root` and `/opt`. */
export function newHome(): Home {
  const home = new Home(new Map([...examples].map(([name, text]) => [`examples/${name}`, text])));
  for (const path of ['/root', '/opt']) home.makeDirectory(path);
  return home;
}
