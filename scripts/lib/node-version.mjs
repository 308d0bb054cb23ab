// Every script imports this first, so that an outdated Node gets a clear error before anything else runs. Node parses all
// imports up front, so the scripts and their imports must avoid syntax that old versions reject.
const LEAST = "20.16 or newer, but not 21";

/**
 * The releases on which the application and the command line were seen to build, as `engines` in package.json has them.
 *
 * @param {string} version as in process.versions.node
 */
export function isNewEnough(version) {
  const parts = version.split(".").map(Number);
  const major = parts[0] || 0;
  const minor = parts[1] || 0;
  return (major === 20 && minor >= 16) || major > 21;
}

if (!isNewEnough(process.versions.node)) {
  console.error(
    `Plimsoll needs Node ${LEAST}; this is Node ${process.versions.node} (get another at https://nodejs.org).`,
  );
  process.exit(1);
}
