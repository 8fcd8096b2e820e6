// WebKit runs a worker's entry file a second time if a lazy module imports from it, and the second instance takes over
// the messages. So this file exports nothing and stays a chunk of its own, which built-chunks.test.ts checks.
import './simulation.ts';
