using System.Net;
using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace Gossip.Dashboard.Serving;

/// <summary>
/// Who may ask a site for what. On loopback the name in the address must be one of this machine, lest a page from elsewhere reach it
/// under a name of its own. With a token: as <c>Authorization: Bearer</c>, or once as <c>?token=</c>, which becomes a cookie that pages
/// cannot read and other sites cannot send. What changes something must come from a page of this very site, or carry the token itself.
/// Without a token, the caller must be of the process's own user.
/// </summary>
internal sealed class AccessPolicy(string? token, bool isLoopback, string host)
{
    private const string Policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    private const string OtherUser =
        $"without a token, this site {LocalCaller.Rule}; another user, or a proxy that runs as one, needs the token of --http-token-file";
    private static readonly string[] OfThisMachine = ["localhost", "127.0.0.1", "[::1]"];
    private readonly byte[]? _token = token is null ? null : SHA256.HashData(Encoding.UTF8.GetBytes(token));

    /// <summary>The cookie's value: whoever sees it cannot tell the token.</summary>
    private readonly string _pass = token is null ? "" : Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(token), "gossip dashboard"u8));

    /// <summary>Answers a request itself, or lets it pass.</summary>
    public async Task Let(HttpContext context, RequestDelegate next)
    {
        (HttpRequest request, HttpResponse response) = (context.Request, context.Response);
        Seal(response.Headers);
        if (isLoopback && !OfThisMachine.Contains(request.Host.Host, StringComparer.OrdinalIgnoreCase) && !string.Equals(request.Host.Host, host, StringComparison.OrdinalIgnoreCase))
        {
            await Refuse(response, StatusCodes.Status421MisdirectedRequest, "this site answers to localhost only").ConfigureAwait(false);
            return;
        }
        bool isOpen = context.GetEndpoint()?.Metadata.GetMetadata<AllowAnonymous>() is not null, isBearer = false;
        if (_token is null && !isOpen && !IsOfOwnUser(context))
        {
            await Refuse(response, StatusCodes.Status403Forbidden, OtherUser).ConfigureAwait(false);
            return;
        }
        if (_token is not null && !isOpen)
        {
            if (HttpMethods.IsGet(request.Method) && request.Query.TryGetValue("token", out StringValues once) && IsToken(once))
            {
                response.Cookies.Append(CookieOf(request), _pass, new() { HttpOnly = true, SameSite = SameSiteMode.Strict, Path = "/", IsEssential = true });
                response.Redirect($"{request.PathBase}{request.Path}");
                return;
            }
            isBearer = request.Headers.Authorization.ToString() is ['B', 'e', 'a', 'r', 'e', 'r', ' ', .. string given] && IsToken(given);
            if (!isBearer && !IsSame(request.Cookies[CookieOf(request)], _pass))
            {
                response.Headers.WWWAuthenticate = "Bearer";
                await Refuse(response, StatusCodes.Status401Unauthorized, "this site requires a token: open /?token=… once, or send Authorization: Bearer …").ConfigureAwait(false);
                return;
            }
        }
        bool changes = !HttpMethods.IsGet(request.Method) && !HttpMethods.IsHead(request.Method);
        // browsers name an origin whenever they post, so a request without one is a program of this machine
        bool isProgram = _token is null && request.Headers.Origin.Count == 0 && context.GetEndpoint()?.Metadata.GetMetadata<AllowPrograms>() is not null;
        if (changes && !isBearer && !isProgram && request.Headers.Origin != $"{request.Scheme}://{request.Host}")
        {
            await Refuse(response, StatusCodes.Status403Forbidden, "changes require a page of this site, or its token").ConfigureAwait(false);
            return;
        }
        try
        {
            await next(context).ConfigureAwait(false);
        }
        catch (InputException mistake) when (!response.HasStarted)
        {
            await Refuse(response, StatusCodes.Status400BadRequest, mistake.Message).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (context.RequestAborted.IsCancellationRequested)
        {
            // whoever asked has gone
        }
    }

    /// <summary>The system is asked once for each connection.</summary>
    private static bool IsOfOwnUser(HttpContext context)
    {
        ConnectionInfo ends = context.Connection;
        IDictionary<object, object?> known = context.Features.Get<IConnectionItemsFeature>()!.Items;
        if (!known.TryGetValue(typeof(LocalCaller), out object? isAdmitted))
        {
            (IPEndPoint own, IPEndPoint caller) = (new(ends.LocalIpAddress!, ends.LocalPort), new(ends.RemoteIpAddress!, ends.RemotePort));
            known[typeof(LocalCaller)] = isAdmitted = LocalCaller.IsAdmitted(own, caller);
        }
        return isAdmitted is true;
    }

    private static void Seal(IHeaderDictionary headers)
    {
        headers.ContentSecurityPolicy = Policy;
        headers.XContentTypeOptions = "nosniff";
        headers["Referrer-Policy"] = "no-referrer";
        headers["Cross-Origin-Resource-Policy"] = "same-origin";
        headers["Cross-Origin-Opener-Policy"] = "same-origin";
        headers.CacheControl = "no-store";
    }

    private static Task Refuse(HttpResponse response, int code, string line)
    {
        response.StatusCode = code;
        response.ContentType = "text/plain; charset=utf-8";
        return response.WriteAsync(line + "\n");
    }

    /// <summary>Cookies are a host's and not a port's, so each port's has a name of its own.</summary>
    private static string CookieOf(HttpRequest request) => $"gossip-{request.Host.Port ?? 80}";

    private bool IsToken(string? given) => given is not null && CryptographicOperations.FixedTimeEquals(SHA256.HashData(Encoding.UTF8.GetBytes(given)), _token);

    private static bool IsSame(string? given, string expected) =>
        given is not null && CryptographicOperations.FixedTimeEquals(SHA256.HashData(Encoding.UTF8.GetBytes(given)), SHA256.HashData(Encoding.UTF8.GetBytes(expected)));
}
