#!/usr/bin/env bash
# Builds a release of the current commit into a folder; see docs/internals/releasing.md. The build runs in a temporary copy of the
# sources, so it leaves the checkout alone.
set -euo pipefail
root=$(CDPATH='' cd "$(dirname "$0")/.." && pwd)

usage() {
  cat << END
Usage: packaging/release.sh --version VERSION --url URL --scm URL --name NAME --email ADDRESS [--key KEY] FOLDER
Builds a Maven repository, the archive, the Debian package and checksums in a new or empty FOLDER. Uploads nothing.
  --version   the version of the release, such as 1.0.0 or 1.0.0-rc1
  --url       the project's home page
  --scm       the public address of the project's Git repository
  --name      the person or team that publishes the release
  --email     the publisher's e-mail address
  --key       the ID of the GnuPG key that signs the files (default: no signatures)
END
}

say() { printf 'release.sh: %s\n' "$1" >&2; }
refuse() { say "$1"; exit 2; }

version='' url='' scm='' name='' email='' key='' out=''
while [ $# != 0 ]; do
  case "$1" in
    --version | --url | --scm | --name | --email | --key)
      [[ ${2:-} == *[![:space:]]* && $2 != --* ]] || refuse "$1 needs a value"
      # Maven would read ${ as the start of a property, and a line break would start a new field of the Debian package.
      [[ $2 != *[[:cntrl:]]* && $2 != *\$\{* ]] || refuse "$1 must be one line without \${"
      iconv -f UTF-8 -t UTF-8 <<< "$2" > /dev/null 2>&1 || refuse "$1 must be text in UTF-8"
      printf -v "${1#--}" %s "$2"
      shift
      ;;
    -h | --help) usage && exit ;;
    -*) refuse "unknown option $1"$'\n'"$(usage)" ;;
    *)
      [ -z "$out" ] || refuse "there are two folders, $out and $1; put quotes around a value with spaces"
      out=$1
      ;;
  esac
  shift
done

missing=''
for option in version url scm name email; do [ -n "${!option}" ] || missing="$missing --$option"; done
[ -n "$out" ] || missing="$missing FOLDER"
[ -z "$missing" ] || refuse "missing:$missing"$'\n'"$(usage)"
(LC_ALL=C && [[ $version =~ ^[0-9]+(\.[0-9]+)*(-[0-9A-Za-z]+(\.[0-9A-Za-z]+)*)?$ && ${version^^} != *SNAPSHOT* ]]) ||
  refuse "--version must look like 1.0.0 or 1.0.0-rc1, and cannot be a snapshot: $version"
for option in url scm; do [[ ${!option} =~ ^[a-z+]+://. ]] || refuse "--$option must be a URL with a scheme such as https: ${!option}"; done
[[ $email == ?*@?* && $email != *[\ \<\>]* ]] || refuse "--email must be an e-mail address without a name: $email"
out=$(realpath -m -- "$out")
[ ! -e "$out" ] || { [ -d "$out" ] && [ -z "$(ls -A "$out")" ]; } || refuse "$out is not an empty folder; choose another"
jar=${JAVA_HOME:+$JAVA_HOME/bin/}jar
for program in git mvn mkdocs dpkg-deb ${key:+gpg "$jar"}; do command -v "$program" > /dev/null || refuse "$program is required, but is not on the PATH"; done
[ -e "$root/.git" ] || refuse "$root is not a Git clone; a release is built from a commit"
commit=$(git -C "$root" rev-parse --short HEAD)

sign() { gpg --local-user "$key" --armor --detach-sign "$@"; }
if [ -n "$key" ]; then
  sign <<< "$version" > /dev/null || refuse "cannot sign with the key $key; gpg --list-secret-keys shows your keys"
else
  say "there is no --key, so the release is not signed; Maven Central requires signatures"
fi
[ -z "$(git -C "$root" --no-optional-locks status --porcelain)" ] || say "the release leaves out your uncommitted changes"

umask 022
{ mkdir -p "$out" && [ -w "$out" ]; } || refuse "cannot write to $out; choose another folder"
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT
mkdir "$stage/source" "$stage/release"
git -C "$root" archive "$commit" | tar -x -C "$stage/source"
cd "$stage/source"

# The manual, which is part of the archive and the package, names the version too.
snapshot=$(sed -n 's,^  <version>\(.*-SNAPSHOT\)</version>$,\1,p' pom.xml)
[ -n "$snapshot" ] || refuse "the version in pom.xml must end in -SNAPSHOT, so that it can be told from the versions of libraries"
find . \( -name pom.xml -o -name '*.md' \) -exec sed -i "s/${snapshot//./\\.}/$version/g" {} +

# The modules inherit these elements. The attributes keep Maven from appending a module's name to the addresses.
xml() { printf %s "$1" | sed 's/&/\&amp;/g; s/</\&lt;/g; s/>/\&gt;/g'; }
as_is='inherit.append.path="false"'
cat > "$stage/publisher.xml" << END
  <url>$(xml "$url")</url>
  <developers><developer><name>$(xml "$name")</name><email>$(xml "$email")</email></developer></developers>
  <scm child.scm.url.$as_is child.scm.connection.$as_is child.scm.developerConnection.$as_is>
    <url>$(xml "$scm")</url>
    <connection>scm:git:$(xml "$scm")</connection>
    <developerConnection>scm:git:$(xml "$scm")</developerConnection>
  </scm>
END
sed -i -e "s/^<project /&child.project.url.$as_is /" -e '/<\/licenses>/r ../publisher.xml' pom.xml

echo "Building Gridspace $version from the commit $commit (this takes a few minutes) …" >&2
./gridspace manual > /dev/null
export GRIDSPACE_MANUAL=$PWD/target/manual
env -u MAVEN_BASEDIR mvn -B -ntp -q -T 2 -Dquick -Dmaven.test.skip -Prelease,archive -pl app/cli,app/spring -am deploy >&2 ||
  { say "the build failed, so $out is empty" && exit 1; }
mv target/repository "$stage/release/maven"
mv app/cli/target/gridspace-*.tar.gz "$stage/release/"
GRIDSPACE_BUILT=yes GRIDSPACE_DEB_VERSION='' GRIDSPACE_DEB_MAINTAINER="$name <$email>" GRIDSPACE_DEB_HOMEPAGE=$url \
  packaging/deb.sh "$stage/release" > /dev/null

cd "$stage/release"
mapfile -t files < <(find . -type f \( -name '*.jar' -o -name '*.pom' -o -name '*.tar.gz' -o -name '*.deb' \) -printf '%P\n' | sort)
sha256sum "${files[@]}" > SHA256SUMS
[ -z "$key" ] || for file in "${files[@]}" SHA256SUMS; do sign "$file"; done
# Maven Central refuses a bundle that has files in a folder without a POM. A plain repository needs these for the plugin's prefix.
[ -z "$key" ] || (cd maven && find . -type f ! -name 'maven-metadata*' -printf '%P\0' | sort -z |
  xargs -0 "$jar" --create --no-manifest --file ../central-bundle.zip)
mv ./* "$out/"
echo "Gridspace $version is in $out"
