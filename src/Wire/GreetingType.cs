namespace Gossip.Wire;

internal enum GreetingType : byte
{
    Hello = 1,
    Welcome = 3,
    Refusal = 4,
    Request = 5,
}
