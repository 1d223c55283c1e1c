<?php
// Counts the words of each job. Start it with: php -S 127.0.0.1:3000 app.php
// PHP-FPM hides the secret unless the pool has env[FTQ_URL_SECRET], and Apache hides its header without CGIPassAuth On.
declare(strict_types=1);

/**
 * @param array{id: string, item?: string, idempotencyKey: string, checkpoints: array<string, mixed>} $job
 * @return array{outcome: string, result?: mixed, reason?: string}
 */
function countWords(array $job): array
{
    $words = preg_match_all('/\S+/u', $job['item'] ?? '');
    return $words ? ['outcome' => 'done', 'result' => "$words words"] : ['outcome' => 'reject', 'reason' => 'no text'];
}

$secret = trim((string) getenv('FTQ_URL_SECRET'));
if ($secret === '' || !hash_equals("Bearer $secret", $_SERVER['HTTP_AUTHORIZATION'] ?? '')) {
    http_response_code(401);
    exit;
}

// A warning before the JSON would hide the outcome.
ini_set('display_errors', '0');
try {
    $job = json_decode((string) file_get_contents('php://input'), true, flags: JSON_THROW_ON_ERROR);
    $outcome = isset($job['probe']) ? ['outcome' => 'done'] : countWords($job);
} catch (Throwable $error) {
    error_log((string) $error);
    $outcome = ['outcome' => 'retry', 'reason' => $error::class . ': ' . $error->getMessage()];
}
header('Content-Type: application/json');
echo json_encode($outcome, JSON_THROW_ON_ERROR);
