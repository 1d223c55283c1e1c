# What the tests need besides JDK and Maven. The scripts beside it source this file, after they have set $tools to the directory
# for Python environments.
PATH=$PATH:/usr/sbin:/sbin

# The options of Maven that tell the tests where these are.
installed=(-Dftq.python=/usr/bin/python3 -Dftq.celery="$tools/celery/bin/celery" -Dftq.django="$tools/django/bin/python")
installed+=(-Dftq.fastapi="$tools/fastapi/bin/python" -Dftq.python.newest="$tools/newest-python/bin/python")

# Installs Debian's packages for .ci/run, and the packages $@.
packages() {
  local needed missing=() wanted=(util-linux procps git mount e2fsprogs iproute2 adduser openssl curl python3-venv python3-pip "$@")
  wanted+=(haproxy awscli node:nodejs npm:npm promtool:prometheus chromium jq:jq php:php-cli ruby-activejob mkdocs mkdocs-material)
  wanted+=(python3-{boto3,gevent,eventlet,django,gunicorn,click,psycopg2} postgresql pgbouncer mariadb-server)
  for needed in "${wanted[@]}"; do
    # PROGRAM:PACKAGE is not needed if the program came from elsewhere.
    if [[ $needed = *:* ]] && type -P "${needed%:*}" >/dev/null; then continue; fi
    [ "$(dpkg-query -W -f '${db:Status-Status}' "${needed#*:}" 2>/dev/null)" = installed ] || missing+=("${needed#*:}")
  done
  if [ ${#missing[@]} != 0 ]; then
    echo "installing ${missing[*]}"
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
  fi
}

# Installs the Python packages $2... into the environment $1, unless an earlier call has.
python-environment() {
  local directory=$1
  shift
  if [ "$(cat "$directory/pinned" 2>/dev/null)" = "$*" ]; then return; fi
  rm -rf "$directory"
  if type -P micromamba >/dev/null; then
    micromamba create -q -y -p "$directory" --override-channels -c conda-forge "$@"
  else
    /usr/bin/python3 -m venv --system-site-packages "$directory"
    "$directory/bin/pip" install -q "$@"
  fi
  echo "$*" >"$directory/pinned"
}

# For the recipes of celery.md. With pip, pycurl is Debian's. Debian's older Celery runs in SqsFailoverIT.
current-celery() {
  local pinned=(celery==5.6.3 kombu==5.6.2 boto3==1.43.107)
  if type -P micromamba >/dev/null; then pinned+=(pycurl==7.47.0); fi
  python-environment "$tools/celery" "${pinned[@]}"
}

# For django.md. Debian's Python is too old for Django 6, and newer builds of mysqlclient cannot log in to MariaDB.
current-django() {
  if ! type -P micromamba >/dev/null; then
    echo "Django 6 needs Python 3.12 or later, and there is no micromamba to install it" >&2
    return 1
  fi
  python-environment "$tools/django" python=3.12 pip django==6.0.3 gunicorn==25.1.0 gevent==25.9.1 uvicorn==0.54.0 \
    psycopg==3.3.3 mysqlclient==2.2.4 opentelemetry-sdk==1.44.0 pytest==9.1.1 pytest-django==4.12.0
}

# For tasks beside other libraries, and for the drivers of databases.
task-libraries() {
  python-environment "$tools/fastapi" python=3.13 fastapi-core==0.136.3 uvicorn==0.54.0 httpx==0.28.1 sentry-sdk==2.55.0 \
    sqlalchemy==2.1.4 greenlet==3.5.5 asyncpg==0.31.0 aiosqlite==0.22.1 pymysql==1.2.0 psycopg2==2.9.9 psycopg==3.2.3 django==6.0.3
}

python-environments() {
  current-django
  task-libraries
}

# Installs what .ci/release and .ci/hunt need, too.
all-tools() {
  packages python3-{celery,pycurl,yaml} php-{curl,xml,fpm} php-symfony-{amazon-sqs-messenger,console,framework-bundle,yaml} \
    golang-go golang-github-aws-aws-sdk-go-v2-dev puma ruby-{railties,activerecord,pg,mysql2,sqlite3} node-express nginx gcc libc6-dev \
    mmdebstrap python3-setuptools-whl python3-wheel-whl systemd-container openssh-client
  python-environments
  current-celery
  # This Python evaluates annotations lazily.
  python-environment "$tools/newest-python" python=3.14 django==6.0.3
}
