<?php
// The route of WebServers. A job that finds its lock taken runs beside itself, and is rejected.
declare(strict_types=1);

if (($_SERVER['HTTP_AUTHORIZATION'] ?? '') !== 'Bearer ' . getenv('FTQ_URL_SECRET')) {
    http_response_code(401);
    exit;
}
$job = json_decode((string) file_get_contents('php://input'), true);
if (isset($job['probe'])) {
    exit('{"outcome":"done"}');
}
chdir((string) getenv('DIRECTORY'));
if (isset($_SERVER['HTTP_EXPECT'])) {
    touch('reused');
}
$lock = fopen("running/{$job['id']}", 'c');
if (!flock($lock, LOCK_EX | LOCK_NB)) {
    exit('{"outcome":"reject","reason":"it runs beside itself"}');
}
if ($job['item'] === 'crash') {
    posix_kill(getmypid(), 9);
}
while ($job['item'] === 'held' && !file_exists('release')) {
    usleep(50_000);
}
unlink("running/{$job['id']}");
echo '{"outcome":"done"}';
